package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.StringTokenizer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.Decisions;
import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.core.editing.forms.FormFields;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Sweep;
import org.clusterwright.tests.failure.RealScheduler;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Takes up to eight random edits from each kind of design. After each, validate reports an error, or the real programs
 * agree that all is well, or a new warning predicts the very fault that they find.
 * WALKS sets the number of walks, and WALK_SEED that of the first.
 */
@StartsPrograms
class EditWalkTest {
	private static final int WALKS = Sweep.size("WALKS", 4, 40);
	private static final int FIRST = Integer.parseInt(System.getenv().getOrDefault("WALK_SEED", "0"));
	/** These make a whole thing, so they have no excuse. */
	private static final Set<String> WHOLE = Set.of("add-guest", "add-volume", "rename");
	/** Negative seeds begin at these. Among the others, they would change where the chosen seeds lead. */
	private static final List<String> SERVERS = List.of("galera.cluster", "nginx-tls.cluster",
			"postgresql-streaming.cluster", "redis.cluster", "service.cluster");
	private static final Map<Path, WalkedDesign> STARTS = new HashMap<>();

	@TempDir
	static Path folder;
	private static RealPrograms programs;

	private final List<String> steps = new ArrayList<>();
	private Optional<ElementPath> recent = Optional.empty();
	private WalkedDesign design;

	@BeforeAll
	static void findPrograms() {
		programs = new RealPrograms(folder);
	}

	static List<Integer> seeds() {
		List<Integer> seeds = new ArrayList<>(IntStream.range(FIRST, FIRST + WALKS).boxed().toList());
		// These take paths that few walks do.
		seeds.addAll(List.of(-5, -4, -3, -2, -1, 84, 448, 492, 729, 920, 972, 1670));
		return seeds;
	}

	@ParameterizedTest(name = "WALKS=1 WALK_SEED={0}")
	@MethodSource("seeds")
	void everyEditLeavesAWorkingCluster(int seed) throws IOException {
		Random random = new Random(new SplittableRandom(seed).nextLong());
		design = start(seed);
		int length = random.nextInt(2, 9);
		try {
			for (int tries = 0; steps.size() <= length && tries < 40; tries++) {
				Cluster root = design.cluster.design();
				Optional<RandomEdit> edit = RandomEdit.draw(root, recent.flatMap(path -> path.find(root)), random);
				if (edit.isPresent()) {
					take(edit.get());
					if (edit.get().kind().equals("add-volume")) {
						renameItsStorage();
					}
				}
			}
		} catch (AssertionError | RuntimeException e) {
			throw new AssertionError(e + "\nafter " + String.join("\nthen ", steps), e);
		}
		assertTrue(steps.size() > 1, "every edit was refused");
	}

	@Test
	void onlyAWarningOfThatFaultIsAnExcuse() throws IOException {
		String text = RealScheduler.onItsStack(Designs.read("examples/guests.cluster"));
		WalkedDesign idle = new WalkedDesign(text.replaceFirst("}\\s*$", "guest idle\nguest spare\n}"));
		List<Finding> problems = new ArrayList<>(idle.problemsBeyond(new WalkedDesign(text)));
		assertFalse(works(idle, problems));
		problems.removeIf(one -> one.code() == Code.GUEST_WITHOUT_SERVICE && one.args().contains("idle"));
		assertFalse(problems.isEmpty());
		assertThrows(AssertionError.class, () -> works(idle, problems));
	}

	/** A detour, since chance alone seldom renames the DRBD resource of a new volume. */
	private void renameItsStorage() throws IOException {
		WalkedDesign before = design;
		Optional<ElementPath> kept = recent;
		int taken = steps.size();
		for (DrbdResource last : EcoreUtil2.getAllContentsOfType(design.cluster.design(), DrbdResource.class)
				.reversed().stream().limit(1).toList()) {
			take(RandomEdit.on(last, "rename", last.getName() + " zq99",
					(same, _) -> FormFields.NAME.write(same, "zq99")));
		}
		steps.subList(taken, steps.size()).clear();
		design = before;
		recent = kept;
	}

	/** Two walks of three begin at a template or the tutorial, and the third at an import. */
	private WalkedDesign start(int seed) throws IOException {
		boolean imports = seed % 3 == 2;
		try (Stream<Path> listed = Files.list(Designs.root().resolve(imports ? "testdata/ordinary" : "examples"))) {
			List<Path> all = listed.filter(path -> Files.isDirectory(path) == imports
					&& SERVERS.contains(path.getFileName().toString()) == seed < 0).sorted().toList();
			Path path = all.get((seed < 0 ? -seed : imports ? seed / 3 : seed - seed / 3) % all.size());
			steps.add(path.getFileName().toString());
			if (!STARTS.containsKey(path)) {
				STARTS.put(path, new WalkedDesign(RealScheduler.onItsStack(imports ? imported(path)
						: withMacs(Files.readString(path)))));
			}
			return STARTS.get(path);
		}
	}

	/** Only a NIC with a MAC address can be given another name. */
	private static String withMacs(String text) {
		return Pattern.compile("(?m)^ +nic eno[0-9]$").matcher(text).replaceAll(
				nic -> "$0 mac 00:00:5E:00:%02X:%02X".formatted(nic.start() / 256, nic.start() % 256));
	}

	private static String imported(Path cluster) throws IOException {
		List<FoundFile> found = new ArrayList<>(ImportSources.read(cluster.resolve("cib.xml").toString()));
		if (Files.exists(cluster.resolve("nodes"))) {
			found.addAll(ImportSources.read(cluster.resolve("nodes").toString()));
		}
		return new DesignImport(Designs.LANGUAGE).read(found, List.of("/source")).text()
				// The test may choose a stack whose default is another DRBD than the one that the handlers are for.
				.replaceFirst("(?s)drbd \\{\n(?!\\s*version)(?=.*peer\\.9\\.sh)", "$0        version 9\n");
	}

	/** An edit whose fault is named is undone, so that it hides no other. */
	private void take(RandomEdit edit) throws IOException {
		steps.add(edit.title());
		WalkedDesign next = edited(design, edit).orElse(null);
		if (next == null) {
			steps.removeLast();
			return;
		}
		List<Finding> problems = next.problemsBeyond(design);
		if (WHOLE.contains(edit.kind())) {
			assertEquals(List.of(), problems.stream().filter(one -> one.isError() || edit.kind().equals("rename"))
					// An import of a CIB alone has no network for DRBD.
					.filter(one -> one.code() != Code.DRBD_NO_ADDRESS || !design.cluster.networks().all().isEmpty())
					.map(one -> one.code().id() + " " + one.message()).toList(), "new problems");
		}
		if (next.parsed.hasErrors() || !works(next, WHOLE.contains(edit.kind()) ? List.of() : problems)) {
			steps.add(steps.removeLast() + " (undone)");
			return;
		}
		if (edit.kind().equals("rename")) {
			List<String> words = List.of(edit.title().replace("mapper/", "").split(" ")).reversed();
			Map<String, Integer> other = otherWords(next, text -> text.replace(words.get(0), words.get(1)));
			// IDs and interface names are made from names, with or without a suffix.
			other.keySet().removeIf(word -> word.contains(words.get(1))
					|| word.matches(".*(_link[0-9]|nic[0-9]|_set_).*"));
			assertEquals(Map.of(), other, "a rename changes more than names");
		} else if (isRemovedWhole(edit) && cords(next) == cords(design) && sharing(next).equals(sharing(design))) {
			removalGivesTheFilesBack(next);
		}
		design = next;
	}

	/**
	 * Values have no row. A BMC's address, a bridge and a blank disk's partition outlive what they came with. Unused
	 * storage that a guest has taken goes with it. A role does not return to its earlier network, and a row is the NIC
	 * of one node.
	 */
	private static boolean isRemovedWhole(RandomEdit edit) {
		return edit.kind().matches("add-(?!value|op|vmservice|drbdresource|nics).*")
				&& !edit.title().matches(".*(BMC address|new bridge|The unused).*")
				&& !edit.title().matches("add-network.*Used for=(?!Clients).*");
	}

	/** A new PDU's cord stays when its fence device goes, and the other PDU alone then fences nothing. */
	private static int cords(WalkedDesign design) {
		return (design.text.split(" outlet ").length - 1) / Math.max(1, design.cluster.nodes().size());
	}

	/** Shared storage may cost corosync its second link, and name a winner of races. Both outlive it. */
	private static List<Object> sharing(WalkedDesign design) {
		return List.of(Wiring.of(design.cluster).rings().size(), design.text.contains("race-winner"));
	}

	private static boolean works(WalkedDesign next, List<Finding> problems) throws IOException {
		try {
			programs.judge(next);
			return true;
		} catch (AssertionError fault) {
			if (problems.stream().noneMatch(problem -> RealPrograms.predicts(problem, fault))) {
				throw new AssertionError(fault.getMessage() + "\nNone of the new problems predicts this: "
						+ problems.stream().map(one -> one.code() + " " + one.args()).toList(), fault);
			}
			return false;
		}
	}

	private Optional<WalkedDesign> edited(WalkedDesign from, RandomEdit edit) {
		Decisions answers = new Decisions(Map.of("storage", "Remove that storage too"));
		EditResult result = GuidedEdit.edit(Designs.LANGUAGE, from.text, answers, (root, decisions) -> {
			EObject element = edit.change().apply(root, decisions);
			if (EcoreUtil.isAncestor(root, element)) {
				recent = Optional.of(ElementPath.of(element));
			}
		});
		if (!(result instanceof EditResult.Edited made) || made.replacements().isEmpty()) {
			return Optional.empty();
		}
		return Optional.of(new WalkedDesign(Replacement.apply(from.text, made.replacements())));
	}

	private void removalGivesTheFilesBack(WalkedDesign next) {
		EObject added = recent.flatMap(path -> path.find(next.cluster.design())).orElseThrow();
		Optional<ElementPath> kept = recent;
		WalkedDesign back = edited(next, RandomEdit.on(added, "remove", "", Removal::remove)).orElseThrow();
		recent = kept;
		assertEquals(List.of(), back.parsed.findings().stream().filter(Finding::isError).map(Finding::message).toList(),
				"removing it again");
		assertEquals(Map.of(), otherWords(back, UnaryOperator.identity()), "removing it again gives other files");
		assertEquals(design.files(), back.files());
	}

	/** Names also decide the order of lines, and the width of columns. */
	private Map<String, Integer> otherWords(WalkedDesign other, UnaryOperator<String> oldNames) {
		Map<String, Integer> surplus = new HashMap<>();
		for (WalkedDesign one : List.of(design, other)) {
			one.files().forEach((_, text) -> {
				for (StringTokenizer words = new StringTokenizer(oldNames.apply(text),
						" \t\n,;\"'"); words.hasMoreTokens();) {
					surplus.merge(words.nextToken(), one == other ? 1 : -1, (a, b) -> a + b == 0 ? null : a + b);
				}
			});
		}
		return surplus;
	}
}
