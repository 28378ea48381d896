package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.plan.ProcedureDocument;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.core.runbook.RunbookSection;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever the first builds of two designs do differently is changed by a step, or named as a person's work. The law
 * knows nothing of the planner's own list: it reads the two runbooks and the generated files.
 */
class ChangedEqualsNewTest {
	private static final Pattern WORD = Pattern.compile("\\w+(?:[.:]\\w+)*");
	private static final String FILE = "the file ";
	/** No step can do what these have, so only a note counts. */
	private static final Set<String> BY_HAND = Set.of("Switches", "Cables and power", "The quorum device",
			"On the hypervisors");
	private static final List<String> EXAMPLES = List.of("postgresql", "postgresql-streaming", "mariadb", "nfs",
			"qnetd", "iscsi", "guests", "haproxy", "galera", "three-nodes");

	/** What to look for in a design, and what to make of it. Each new value is one that no example has. */
	private enum Kind {
		CORD("(?s)(psu psu1 on pdu1 outlet )1(.*?call pdu1 (?:plug|port) )1(.*?call pdu1 (?:plug|port) )1",
				"$137$237$337"),
		CABLE("(via switch\\d port )\\d+", "$147"),
		BMC("(bmc [0-9.]+\\.)\\d+", "$1177"),
		PDU("(pdu pdu\\d address [0-9.]+\\.)\\d+", "$1178"),
		MAC("(mac 00:00:5E:00:53:)..", "$1EE"),
		LOGIN("((?:username|login) )\\w+", "$1fencer"),
		VLAN("(network \\w+ [0-9./]+)( on bond0)", "$1 vlan 321$2"),
		MTU("(network \\w+ [0-9./]+ on \\w+[a-z0-9 ]*\\{)", "$1 mtu 8123 "),
		LACP("mode active-backup[^}]*", "mode 802.3ad "),
		GATEWAY("(gateway [0-9.]+\\.)\\d+", "$1179"),
		QUORUM_HOST("(host qnetd [0-9.]+\\.)\\d+", "$1180"),
		QUORUM_PORT("qdevice \\{", "qdevice { port 5499 "),
		FLOATING_ADDRESS("((?:start ip |params ip=)[0-9.]+\\.)\\d+", "$1181"),
		NODE_ADDRESSES("(addresses \"[0-9.]+\\.)1\\{", "$116{"),
		CLIENTS("(clients[ =])[0-9./]+", "$1172.29.0.0/16"),
		MIGRATION_NETWORK("on bond2 replication", "on bond2 migration replication");

		private final Pattern pattern;
		private final String replacement;

		Kind(String pattern, String replacement) {
			this.pattern = Pattern.compile(pattern);
			this.replacement = replacement;
		}

		/** In one of the places that it fits. */
		String edit(String text, Random random) {
			List<MatchResult> places = pattern.matcher(text).results().toList();
			if (places.isEmpty()) {
				return text;
			}
			int start = places.get(random.nextInt(places.size())).start();
			return text.substring(0, start) + pattern.matcher(text.substring(start)).replaceFirst(replacement);
		}
	}

	record Case(String example, boolean isEl, Kind kind, int seed) {
		String before() {
			String text = Designs.read("examples/" + example + ".cluster");
			return !isEl ? text : text.replaceFirst("stack debian\\d+", "stack el9")
					.replaceAll("(config-file|logfile|pgctl|pgdata) /.*postgresql.*", "")
					.replace("/var/lib/postgresql", "/var/lib/pgsql").replace("version 8.4", "version 9");
		}

		/** Every other case has a second edit. */
		String after() {
			Random random = new Random(seed);
			String text = kind.edit(before(), random);
			return seed % 2 == 0 ? text : Kind.values()[random.nextInt(Kind.values().length)].edit(text, random);
		}
	}

	static List<Case> cases() {
		List<Case> all = new ArrayList<>();
		for (String example : EXAMPLES) {
			for (Kind kind : Kind.values()) {
				for (boolean isEl : example.equals("postgresql") ? List.of(false, true) : List.of(false)) {
					Case one = new Case(example, isEl, kind, all.size());
					if (kind.pattern.matcher(one.before()).find()) {
						all.add(one);
					}
				}
			}
		}
		return Sweep.sample(all, 1, one -> one.isEl() && one.kind() == Kind.CLIENTS ? "EL" : one.kind());
	}

	private static ChangePlan plan(Design earlier, Design design, boolean isRollback) throws IOException {
		return ChangePlanner.plan(new Draft.Inputs(design, Optional.of(earlier), OfflineState.of(earlier, design),
				SecretSource.NONE, true, isRollback), Optional.empty()).plan();
	}

	@ParameterizedTest
	@MethodSource("cases")
	void everyDifferenceIsAStepOrIsNamed(Case one) throws IOException {
		Design earlier = StoragePlan.design(one.before());
		Optional<Design> later = Design.of(Designs.LANGUAGE.validate(one.after()));
		assumeTrue(later.isPresent(), "the edit has made an error");
		Map<String, Set<String>> before = firstBuild(earlier);
		Map<String, Set<String>> after = firstBuild(later.get());
		assertEquals(List.of(), leftOut(before, after, plan(earlier, later.get(), false)));
		assertEquals(List.of(), leftOut(after, before, plan(later.get(), earlier, true)), "on the way back");
	}

	/** The rows, sentences and commands of each section that builds, and the lines of each file. */
	private static Map<String, Set<String>> firstBuild(Design design) {
		Map<String, Set<String>> parts = new LinkedHashMap<>();
		RunbookSection.of(Manuals.runbook(design.cluster(), design.plan(), Optional.empty()), design.nodeNames())
				.stream().dropWhile(section -> !section.chapter().equals("Before you begin"))
				.takeWhile(section -> !section.chapter().startsWith("Reference"))
				.forEach(section -> section.blocks().stream().flatMap(block -> lines(section.title(), block))
						.forEach(parts.computeIfAbsent(section.title(), _ -> new LinkedHashSet<>())::add));
		for (String node : design.nodeNames()) {
			design.files(node).forEach(file -> parts.put(FILE + file.pathOnNode() + " on " + node,
					new LinkedHashSet<>(file.content().text().lines().toList())));
		}
		return parts;
	}

	private static Stream<String> lines(String section, Block block) {
		return switch (block) {
			case Block.Commands commands -> commands.lines().lines().filter(line -> !line.startsWith("ping "));
			case Block.Table table when BY_HAND.contains(section) -> table.rows().stream()
					.map(row -> String.join(" ", row.stream().map(RichText::text).toList()));
			case Block.Items items when BY_HAND.contains(section) -> items.items().stream().map(RichText::text);
			case Block.Paragraph text when BY_HAND.contains(section) -> Stream.of(text.words().text());
			default -> Stream.empty();
		};
	}

	private static Set<String> words(String text) {
		return WORD.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
	}

	/** A file must be in a step. Of a line in the runbook, the values count that the most similar old line lacks. */
	private static List<String> leftOut(Map<String, Set<String>> before, Map<String, Set<String>> after,
			ChangePlan plan) {
		assumeTrue(plan.obstacles().isEmpty(), () -> "refused: " + plan.obstacles());
		String notes = plan.notes() + " " + plan.steps().stream().map(Step::notes).toList();
		List<Step> steps = plan.steps();
		String diffs = steps.stream().map(Step::diff).collect(Collectors.joining());
		String commands = steps.stream().flatMap(step -> step.actions().stream()).map(ChangedEqualsNewTest::text)
				.collect(Collectors.joining());
		List<String> left = new ArrayList<>();
		after.forEach((part, lines) -> {
			Set<String> old = before.getOrDefault(part, Set.of());
			if (part.startsWith(FILE)) {
				String path = part.substring(FILE.length(), part.indexOf(" on "));
				if (!old.equals(lines) && !diffs.contains(path) && !commands.contains(path)) {
					left.add(part);
				}
				return;
			}
			for (String line : lines) {
				// The firewall's diff has the clients too, and does nothing for a database.
				Set<String> done = words(BY_HAND.contains(part) ? notes
						: line.contains("pg_hba.conf") ? commands : notes + diffs + commands);
				if (!old.contains(line) && !done.containsAll(newValues(line, old))) {
					left.add(part + ": " + line);
				}
			}
		});
		return left;
	}

	private static Set<String> newValues(String line, Set<String> old) {
		// That number is no value to set.
		Set<String> all = words(line.replaceFirst("the \\d+ networks", "the networks"));
		Set<String> fewest = all;
		for (String other : old) {
			Set<String> rest = new HashSet<>(all);
			rest.removeAll(words(other));
			fewest = rest.size() < fewest.size() ? rest : fewest;
		}
		return fewest.stream().filter(word -> word.matches(".*[0-9].*|LACP")).collect(Collectors.toSet());
	}

	private static String text(Action action) {
		DocumentBuilder out = new DocumentBuilder().chapter("Step");
		action.describe(out);
		return out.build("", "").blocks().toString();
	}

	private static ChangePlan change(String example, String passage, String replacement) throws IOException {
		String text = Designs.read("examples/" + example + ".cluster");
		return Answers.offline(StoragePlan.design(text), StoragePlan.design(edited(text, passage, replacement)));
	}

	private static void assertNames(ChangePlan plan, String... words) {
		assertHas(String.join("\n", plan.notes()), words);
	}

	@Test
	void aDeviceMovesBeforeThePlanUnlessItsNetworkIsNew() throws IOException {
		assertNames(change("qnetd", "10.20.0.111", "10.20.0.177"),
				"Just before you begin, set the BMC's address: 10.20.0.177 on node1.");
		assertNames(change("qnetd", "10.20.0.", "10.33.0."),
				"While the plan runs, once the nodes have their new network, set the BMC's address: 10.33.0.111 on");
	}

	@Test
	void whatNoRunbookHasAValueForIsNamedToo() throws IOException {
		assertNames(change("qnetd", "username admin", "username fencer"), "fencer on the BMC of node2");
		assertNames(change("qnetd", "qdevice {", "qdevice { port 5499 "), "/etc/corosync/qnetd/nssdb");
		assertNames(change("mariadb", "10.50/", "10.59/"), "DNS names and clients to the new address: 192.168.10.59");
		assertNames(change("mariadb", "clients 192.168.10.0/24", "clients 10.9.0.0/16"), "DROP USER: 10.9.0.0/16");
		assertNames(change("postgresql-streaming", "=192.168.10.0/24", "=10.9.0.0/16"), "only these clients");
		assertNames(change("../testdata/workloads/replicated-postgresql", "repuser replicator", "repuser other"),
				"let other replicate db");
	}

	@Test
	void namesOnAnotherNetworkAreKnownToLiveMigration() throws IOException {
		assertHas(change("guests", "bond2 replication", "bond2 migration replication").steps().stream()
				.map(Step::title).toList().toString(), "for live migration, Change the cluster's resources");
	}

	@Test
	void workWithoutAStepHasItsWayBackAndIsNotCalledAsDesigned() throws IOException {
		String text = edited(Designs.read("examples/qnetd.cluster"), "pdu pdu1 address 10.20.0.201",
				"switch rack\npdu pdu1 address 10.20.0.201 via rack port 3");
		Design earlier = StoragePlan.design(text);
		Design design = StoragePlan.design(edited(text, "rack port 3", "rack port 4"));
		ChangePlan plan = plan(earlier, design, false);
		Document procedure = new ProcedureDocument(earlier, design,
				Manuals.site(design.cluster(), design.plan()).packing())
				.of(plan, Optional.of(plan(design, earlier, true)));
		assertHas(procedure.blocks().toString(), "pdu1 into rack port 4", "pdu1 into rack port 3");

		Draft.Inputs inputs = new Draft.Inputs(design, Optional.of(earlier), OfflineState.of(earlier, design),
				SecretSource.NONE, true, false).asEstimate();
		assertFalse(ChangePlanner.plan(inputs, Optional.empty()).plan().summary().contains("as designed"));
		assertEquals(List.of(), ChangePlanner.plan(inputs.asReadBack(), Optional.empty()).plan().notes());
		assertEquals(List.of(), plan(earlier, StoragePlan.design(text), false).notes());
	}
}
