package org.clusterwright.tests.states;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives every command in seeded states, and interrupts and repeats those that run. STATES sets the number of states,
 * and STATES_SEED chooses others. A sample has every state, but only one command of each kind in it. TRIAL runs a
 * single {@link Trial}, and prints what happens in it.
 */
@StartsPrograms
class EveryStateTest {
	private static final int STATES = Integer.parseInt(System.getenv().getOrDefault("STATES", "11"));
	private static final int MIRRORS = Integer.parseInt(System.getenv().getOrDefault("MIRRORS", "1"));
	private static final long SEED = Long.parseLong(System.getenv().getOrDefault("STATES_SEED", "1"));
	private static final String UPGRADE = "two, old-system node1, old-system node2 / apply upgrade";
	/** Patterns for the orders that take a node out, that bring one back, that move a service, and for the others. */
	private static final List<String> KINDS = List.of("(stop|standby|reboot|fence) NODE",
			"start.*|unstandby.*|confirm-fenced.*", "(move|ban|clear|restart|split-brain) .*", ".*");

	@TempDir
	Path directory;
	private PacemakerTools tools;
	/** The trials that have failed, by command and violation. */
	private final Map<String, List<String>> failures = new TreeMap<>();
	private final Map<String, Map<Operator.Ending, Integer>> endings = new TreeMap<>();
	private int interruptions;

	@Test
	void nothingHappensWithoutConsent() {
		tools = new PacemakerTools(directory);
		String single = System.getenv("TRIAL");
		if (single != null) {
			Optional<Trial> trial = run(single);
			trial.filter(_ -> single.endsWith(" => left")).ifPresent(this::goBack);
			trial.ifPresent(one -> one.cluster.trace.forEach(System.out::println));
			assertNoFailure();
			return;
		}
		runWrittenTrials();
		Random random = new Random(SEED);
		List<Fault> deck = new ArrayList<>();
		for (int i = 0; i < STATES; i++) {
			giveAllOrders(deal(deck, i < 11 ? 3 : 1 + i % 4, random), random);
		}
		endings.forEach((form, counts) -> System.out.println(form + ": " + counts));
		System.out.println("interrupted and repeated: " + interruptions);
		assertNoFailure();
		// A product that refuses everything would pass so far. No layout can restart a node while it lacks one.
		assertEquals(List.of(), Order.ALL.stream().filter(form -> !endings.getOrDefault(form, Map.of())
				.containsKey(Operator.Ending.DONE) && !form.matches("(apply nodes|update|reboot NODE) --without"))
				.toList(), "these have never run to their end");
		assertTrue(interruptions >= Sweep.size(2, STATES), "too few were interrupted");
	}

	/** The points at which an upgrade is killed are a sweep of their own. */
	private void runWrittenTrials() {
		List<String> scripts = new ArrayList<>();
		List<String> kills = new ArrayList<>();
		for (String line : Designs.read("testdata/states/trials.txt").lines().toList()) {
			if (line.startsWith(UPGRADE + " / kill ")) {
				kills.add(line);
			} else if (line.equals(UPGRADE + " => done")) {
				run(line).ifPresent(trial -> scripts.addAll(trial.shells.changes));
			} else if (line.matches("\\w.*")) {
				run(line);
			}
		}
		// A point after the last script interrupts nothing.
		kills.removeIf(line -> !Sweep.isWhole() && point(line) > scripts.size());
		Sweep.sample(kills, 1, line -> marksLeft(scripts.stream().limit(point(line) - 1).toList())).forEach(this::run);
	}

	private static int point(String trial) {
		return Integer.parseInt(Texts.first("(\\d+)$", trial));
	}

	/** Returns the marks that are set after these scripts. They tell the next run where to go on. */
	private static Set<String> marksLeft(List<String> scripts) {
		Set<String> marks = new HashSet<>();
		for (String script : scripts) {
			marks.add(Texts.first(": > \\S+/marks/(\\w+)", script));
			marks.remove(Texts.first("rm -f \\S+/marks/(\\w+)", script));
		}
		marks.remove("");
		return marks;
	}

	/** After all changes of storage come MIRRORS seeds, each with a fault, another order and an interruption. */
	@Test
	void theFilesFollowTheServiceOnEitherNode() {
		assumeTrue(System.getenv("TRIAL") == null);
		tools = new PacemakerTools(directory);
		for (String order : Order.OF_STORAGE) {
			boolean isPlain = !order.contains("--");
			mirror("spare, on node1" + (order.contains("--without") ? ", crashed node2" : "") + " / " + order
					+ (isPlain ? " => done" : ""));
		}
		mirror("spare, on node1 / apply nodes");
		List<Fault> faults = Stream.of(Fault.values()).filter(fault -> fault.fits(Layout.SPARE)).toList();
		for (long seed = SEED; seed < SEED + MIRRORS; seed++) {
			Random random = new Random(new Random(seed).nextLong());
			String state = "spare, on node1, " + Trial.word(any(faults, random)) + " node" + (1 + random.nextInt(2));
			mirror(state + " / " + any(Order.OF_STORAGE, random));
			mirror(state + " / " + any(Order.ALL.stream().filter(Layout.SPARE::takes).toList(), random)
					.replace("NODE", any(Layout.SPARE.nodes(), random)));
			run("spare, on node2 / " + any(Order.OF_STORAGE, random).split(" --")[0] + " / "
					+ any(List.of("cancel", "kill", "fail"), random) + " " + (1 + random.nextInt(20)));
		}
		assertNoFailure();
	}

	/**
	 * The copy times out, and the switch after it fails. With several MIRRORS, so does each script from the copy's
	 * check on. {@link Trial} requires that the service runs afterward.
	 */
	@Test
	void aFailureLeavesNoServiceStoppedForACopy() {
		assumeTrue(System.getenv("TRIAL") == null);
		tools = new PacemakerTools(directory);
		String text = "spare, on node2 / apply moved-volume";
		List<String> scripts = run(text).orElseThrow().shells.changes;
		boolean hasBegun = false;
		for (int i = 0; i < scripts.size(); i++) {
			boolean isCopy = scripts.get(i).contains("44-copy-files.sh move");
			hasBegun |= scripts.get(i).contains("44-copy-files.sh");
			if (isCopy || scripts.get(i).contains("/etc/pacemaker/cib.xml; do\n") || hasBegun && MIRRORS > 1) {
				run(text + (isCopy || (i + SEED) % 2 == 0 ? " / timeout " : " / fail ") + (i + 1));
			}
		}
		assertNoFailure();
		assertTrue(interruptions >= 2, "too few were interrupted");
	}

	/** A disk is copied, and goes back with what was written since. Any other change of its place needs consent. */
	@Test
	void noGuestLunOrDatabaseStartsOnOtherData() {
		assumeTrue(System.getenv("TRIAL") == null);
		tools = new PacemakerTools(directory);
		for (String layout : List.of("guest", "lun")) {
			String text = layout + ", on node2 / apply moved-disk";
			run(text + " => done").ifPresent(this::goBack);
			for (String option : Sweep.sample(List.of(" --skip", " --leave-files", " --skip --leave-files"), 1)) {
				mirrorInWhole(text + option + (option.contains("--leave") ? " => done" : ""));
			}
			mirrorInWhole(layout + ", on node1, crashed node2 / apply moved-disk --without");
		}
		run("guest, on node1 / apply moved-disk --leave-files => done");
		for (String layout : List.of("image", "directory")) {
			run(layout + " / apply moved-directory").filter(trial -> !trial.outline().contains("refused: FILES_LEFT"))
					.ifPresent(trial -> fail("it is not refused for its files", trial.text));
		}
		run("image / apply moved-volume => done");
		if (Sweep.isWhole()) {
			run("image / apply moved-directory --leave-files => done");
			run("directory / apply moved-directory --leave-files => done");
			run("image / apply no-volume => done");
		}
		assertNoFailure();
	}

	/** From the copy's check on, each script fails or is killed. The user then applies again, or goes back. */
	@Test
	void anInterruptedMoveOfADiskLosesNoWrite() {
		assumeTrue(System.getenv("TRIAL") == null);
		tools = new PacemakerTools(directory);
		for (String layout : Sweep.isWhole() ? List.of("guest", "lun") : List.of("guest")) {
			String text = layout + ", on node2 / apply moved-disk";
			List<String> scripts = run(text).orElseThrow().shells.changes;
			boolean hasBegun = false;
			for (int point = 1; point <= scripts.size(); point++) {
				hasBegun |= scripts.get(point - 1).contains("44-copy-disk.sh check");
				// A guest has its new definition here, and its old constraints.
				boolean isHalfSwitched = scripts.get(point - 1).contains("/etc/pacemaker/cib.xml; do\n");
				if (isHalfSwitched || hasBegun && Sweep.isWhole()) {
					run(text + " / fail " + point);
					run(text + " / kill " + point);
				}
				if (hasBegun && Sweep.isWhole()) {
					run(text + " / kill " + point + " => left").ifPresent(this::goBack);
				}
			}
		}
		assertNoFailure();
		assertTrue(interruptions >= 2, "too few were interrupted");
	}

	/** What an earlier move has left on the nodes says nothing about where the data is now. */
	@Test
	void aMoveOfADiskTrustsNoOldRecord() {
		assumeTrue(System.getenv("TRIAL") == null);
		tools = new PacemakerTools(directory);
		Trial trial = run("guest, on node2 / apply unchanged").orElseThrow();
		String copy = "44-copy-disk.sh copy";
		trial.then("apply moved-disk", directory, ModelShells.Interruption.KILL, copy);
		// So it is for a guest's second disk after a rollback, since only the first one's copy has begun.
		trial.cluster.nodes.forEach(node -> ModelDisks.keep(node, "/dev/drbd1", "in-use /dev/drbd0"));
		// This leaves the old definitions among the kept copies, while the guest runs on its new disk.
		trial.then("apply moved-disk", directory, ModelShells.Interruption.KILL, "app.xml; do rm -f");
		assertEquals("/dev/drbd1", trial.cluster.disks.inUse());
		assertEquals(Operator.Ending.FAILED,
				trial.then("apply unchanged", directory, ModelShells.Interruption.FAIL, copy));
		assertEquals("/dev/drbd1", trial.cluster.disks.inUse());
		goBack(trial);
		assertNoFailure();
	}

	private void goBack(Trial trial) {
		Operator.Ending ending = trial.then("apply unchanged", directory);
		trial.cluster.checker.require(ending == Operator.Ending.DONE, "going back ends as " + ending);
		trial.cluster.checker.require(trial.cluster.disks.inUse().equals("/dev/drbd0"), "it is not back");
		trial.cluster.checker.violations.forEach(violation -> fail(violation + ", on the way back", trial.text));
	}

	private void mirrorInWhole(String text) {
		if (Sweep.isWhole()) {
			mirror(text);
		} else {
			run(text);
		}
	}

	/** Exchanging the nodes' states changes nothing in a plan but names and order. */
	private void mirror(String text) {
		String mirrored = Texts.match("node(\\d)", text)
				.replaceAll(node -> node.group(1).equals("1") ? "node2" : "node1");
		List<List<String>> plans = Stream.of(text, mirrored).flatMap(one -> run(one).stream()).map(trial -> trial
				.outline().stream().map(line -> line.replaceAll("node\\d", "NODE")).sorted().toList()).toList();
		if (Set.copyOf(plans).size() > 1) {
			fail("the nodes are not treated alike: " + plans, text);
		}
	}

	/** Every fault has its turn before one comes again. */
	private static List<Fault> deal(List<Fault> deck, int count, Random random) {
		return Stream.generate(() -> {
			if (deck.isEmpty()) {
				deck.addAll(List.of(Fault.values()));
			}
			return deck.remove(random.nextInt(deck.size()));
		}).limit(count).sorted().toList();
	}

	private void giveAllOrders(List<Fault> faults, Random random) {
		Layout layout = any(Stream.of(Layout.values())
				.filter(one -> !one.isForStorage() && faults.stream().allMatch(fault -> fault.fits(one))).toList(),
				random);
		String state = Trial.word(layout) + faults.stream()
				.map(fault -> ", " + Trial.word(fault) + " " + any(layout.nodes(), random))
				.collect(Collectors.joining());
		boolean lacksNode = false;
		// These take longest, and have most of their steps in common.
		List<String> slow = List.of("apply nodes", "apply nodes --skip", "apply cluster", "apply resource");
		String chosen = any(slow, random);
		List<String> forms = Order.ALL.stream().filter(layout::takes)
				.filter(one -> !slow.contains(one) || one.equals(chosen)).toList();
		List<String> sample = sample(forms, state);
		for (String form : forms) {
			// So that a change to the product does not change the later states.
			Random own = new Random(random.nextLong());
			if (sample.contains(form) && (lacksNode || !form.contains("--without"))) {
				Optional<Trial> trial = run(state + " / " + form.replace("NODE", any(layout.nodes(), own)));
				lacksNode |= trial.filter(one -> one.lacksNode).isPresent();
				trial.filter(one -> one.ending == Operator.Ending.DONE && one.cluster.checker.violations.isEmpty()
						&& !one.shells.changes.isEmpty() && own.nextInt(40) < one.shells.changes.size())
						.ifPresent(one -> run(one.text + " / " + disturbance(one, own)));
			}
		}
	}

	/** The orders are shuffled, because every state would otherwise get the same ones. */
	private static List<String> sample(List<String> forms, String state) {
		List<String> shuffled = new ArrayList<>(forms);
		Collections.shuffle(shuffled, new Random(state.hashCode()));
		return Sweep.sample(shuffled, 1, form -> KINDS.stream().filter(form::matches).findFirst().orElseThrow());
	}

	private static String disturbance(Trial trial, Random random) {
		Layout layout = trial.cluster.layout;
		String kind = any(List.of("cancel", "kill", "fail", "meanwhile"), random);
		return kind + " " + (!kind.equals("meanwhile") ? "" + (1 + random.nextInt(trial.shells.changes.size()))
				: Trial.word(any(Stream.of(Fault.BANNED, Fault.OUTDATED, Fault.STANDBY, Fault.STOPPED, Fault.CRASHED,
						Fault.DEAD_DEVICE).filter(fault -> fault.fits(layout)).toList(), random)) + " "
						+ any(layout.nodes(), random));
	}

	private static <T> T any(List<T> choices, Random random) {
		return choices.get(random.nextInt(choices.size()));
	}

	private Optional<Trial> run(String text) {
		try {
			Trial trial = new Trial(text, tools, directory);
			endings.computeIfAbsent(trial.order.form(), _ -> new TreeMap<>()).merge(trial.ending, 1, Integer::sum);
			interruptions += trial.shells.wasInterrupted ? 1 : 0;
			trial.cluster.checker.violations.forEach(violation -> fail(trial.order.verb() + ": " + violation, text));
			return Optional.of(trial);
		} catch (AssertionError | RuntimeException e) {
			if (text.equals(System.getenv("TRIAL"))) {
				throw e;
			}
			fail(e.toString(), text);
			return Optional.empty();
		}
	}

	private void fail(String what, String trial) {
		failures.computeIfAbsent(what, _ -> new ArrayList<>()).add(trial);
	}

	private void assertNoFailure() {
		assertTrue(failures.isEmpty(), () -> "\n" + Texts.lines(failures.entrySet().stream().flatMap(kind -> Stream
				.concat(Stream.of(kind.getKey()), kind.getValue().stream().limit(5)
						.map(trial -> "    TRIAL='" + trial + "' releng/loop EveryStateTest")))));
	}
}
