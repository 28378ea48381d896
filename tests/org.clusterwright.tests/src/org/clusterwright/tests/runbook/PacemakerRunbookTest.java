package org.clusterwright.tests.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.help.Guide;
import org.clusterwright.core.help.HelpChapters;
import org.clusterwright.core.help.HelpPage;
import org.clusterwright.core.help.HelpValues;
import org.clusterwright.core.runbook.RunbookSection;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.hovers.Hovers;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;

/** The runbook and the test plan for EL9 and Debian 12. {@link RunbookTest} checks the laws that hold for every stack. */
class PacemakerRunbookTest {
	private static final Pattern EL6 = Pattern.compile("(?i)\\b(cman\\w*|rgmanager|clustat|clusvcadm|clvmd|ricci|chkconfig|el6(?!\\.iso)|yum|ifcfg|iptables|qdiskd?|ntpd|fence_tool"
			+ "|fence_node|fence_ack_manual|obliterate|post.join.delay|tutorial)\\b|/etc/init\\.d|cluster\\.conf|/proc/drbd|/var/log/messages|vgcreate -c");

	/** One of each kind of element, since every call of pcs takes half a second. */
	private static final String SMALL = """
			cluster c version 1 {
			    stack debian12
			    network n 10.1.0.0/24 on nic lan0 cluster replication
			    fence-device pdu agent fence_apc { ip 10.1.0.9  username "a b"  password secret pdu }
			    node a id 1 { method m { call pdu plug 1 } }
			    node b id 2 { method m { call pdu plug 2 } }
			    disk sdb size 10GiB { partition 1 rest }
			    drbd { resource r on sdb1 }
			    failover-domain d ordered restricted { member a priority 1 }
			    service s in d { start drbd r { start ip 10.1.0.20/24 } }
			}
			""";

	@Test
	void nothingOfEl6IsMentioned() {
		for (Books.Case c : Books.pacemaker()) {
			// EL9's NetworkManager still reads these, so they are set aside.
			c.both().forEach(d -> assertNoEl6(c.name(), d.markdown().replace(" /etc/sysconfig/network-scripts/ifcfg-*; do", "")));
			HelpValues values = HelpValues.of(c.cluster(), true);
			for (String chapter : List.of("bare", "stages", "quorum", "drbd", "gfs2", "files", "trouble")) {
				HelpPage page = HelpChapters.page(chapter, values).orElseThrow();
				assertNoEl6(chapter, page.text());
				page.links().stream().map(HelpPage.Run::target).filter(t -> t.contains("#"))
						.forEach(t -> assertTrue(HelpChapters.page(t, values).flatMap(p -> p.anchor(t.split("#")[1])).isPresent(), t));
				assertEquals(Set.of(), HelpChapters.unknownKeys(chapter, values));
			}
			Guide.IDS.forEach(id -> assertGuideFits(id, values, c));
		}
	}

	private static void assertGuideFits(String id, HelpValues values, Books.Case c) {
		Set<String> unknown = new TreeSet<>();
		Guide guide = Guide.of(id, values, unknown);
		assertNoEl6(id, guide.toString());
		assertEquals(Set.of(), unknown);
		guide.steps().stream().flatMap(s -> s.actions().stream()).map(Guide.Action::target).filter(t -> !t.startsWith("command:")).forEach(t -> assertTrue(
				t.startsWith("file:") ? c.plan().trees().getFirst().file(t.substring("file:".length())).isPresent()
						: HelpChapters.page(t, values).filter(p -> !t.contains("#") || p.anchor(t.split("#")[1]).isPresent()).isPresent(), t));
	}

	@Test
	void hoversAndParametersMentionNothingOfEl6() {
		List<String> texts = new ArrayList<>();
		for (String example : List.of("gfs2", "postgresql")) {
			ParsedDesign design = Designs.LANGUAGE.parse(Designs.read("examples/" + example + ".cluster"));
			Pattern.compile("(?m)^ *\\w").matcher(design.text()).results().forEach(m -> Hovers.at(design, m.end()).ifPresent(card -> texts.add(card.toString())));
			Catalog catalog = Stacks.catalog(design.root().orElseThrow());
			catalog.blocks().forEach(b -> catalog.named(b).forEach(spec -> texts.add(b + " " + spec.key() + ": " + spec.doc() + " " + spec.source())));
		}
		// A convention may be credited to the tutorial on any stack.
		assertNoEl6("", texts.stream().distinct().collect(Collectors.joining("\n")).replaceAll("(?i)tutorial", ""));
	}

	private static void assertNoEl6(String name, String text) {
		assertEquals(List.of(), text.lines().filter(EL6.asPredicate()).toList(), name);
	}

	@Test
	void theFirstBuildIsInOrder() {
		assertOrder(0, "set-enabled highavailability resilientstorage", "dnf install elrepo-release", "sh install.sh && sh verify.sh\n", "passwd hacluster", "pcs host auth", Procedure.KEYS,
				"pcs cluster start --all", Procedure.LOAD_CIB + " fencing", "first round passed", Procedure.DRBD_METADATA, "the locking clone", "vgcreate --shared", "mkfs.gfs2",
				"/vm1.sh", Procedure.STORAGE_RELEASE, Procedure.LOAD_CIB + " && crm_resource --wait");
		assertOrder(2, "apt install", "pcs cluster destroy", "sh install.sh && sh verify.sh\n", "corosync-qdevice-net-certutil -Q -n an-clusterA 10.20.0.9", "pcs cluster start --all");
	}

	private static void assertOrder(int design, String... steps) {
		String text = Books.pacemaker().get(design).runbook().markdown();
		int at = text.indexOf("\n## 4 At a glance");
		for (String step : steps) {
			at = text.indexOf(step, at);
			assertTrue(at > 0, step + " is missing or too early");
		}
	}

	@Test
	void onlyAClusterThatWaitsForAllIsUnblocked() {
		assertTrue(Books.pacemaker().get(0).runbook().markdown().contains("pcs quorum unblock"));
		assertFalse(Books.pacemaker().get(2).runbook().markdown().contains("pcs quorum unblock"));
	}

	@Test
	void noPasswordIsOnACommandLine() {
		String design = Designs.tutorial().replace("stack rhcs3", "stack debian12").replace("passwd secret pdu", "passwd hunter2");
		for (Document document : Books.of("", design).both()) {
			assertFalse(document.markdown().contains("hunter2"));
			assertEquals(List.of(), document.markdown().lines().filter(l -> l.matches(".*\\$(secret_|password).*") && !l.startsWith("password=")).toList());
		}
	}

	@Test
	void commandsGoToTheRightNodes() {
		List<String> both = List.of("an-node01", "an-node02");
		Map<String, List<List<String>>> targets = new HashMap<>();
		RunbookSection.of(Books.pacemaker().get(0).runbook(), both).stream().flatMap(s -> s.steps().stream())
				.forEach(s -> s.lines().forEach(l -> targets.putIfAbsent(l, s.targets(s.lines().indexOf(l)))));
		assertEquals(List.of(List.of("an-node02")), targets.get("pcs stonith confirm an-node01.alteeve.com"));
		assertEquals(List.of(List.of("an-node01")),
				targets.get("sh steps/" + Procedure.LOAD_CIB
						+ " fencing && crm_resource --wait && pcs stonith status"));
		assertTrue(targets.get("corosync -t && sha256sum /etc/corosync/corosync.conf /etc/corosync/authkey")
				.contains(both));
		assertFalse(targets.get("poweroff").contains(both));
	}

	@Test
	@StartsPrograms
	void pcsBuildsTheSameCib(@TempDir Path directory) throws Exception {
		assertBuilds("pcs", SMALL, directory);
	}

	@Test
	@StartsPrograms
	void crmBuildsTheSameCib(@TempDir Path directory) throws Exception {
		assertBuilds("crm", SMALL, directory);
	}

	/** Runs the whole chapter, with a file in place of the cluster. */
	private static void assertBuilds(String tool, String design, Path directory) throws Exception {
		Tool.require(tool);
		Tool.require("cibadmin");
		Stream.of("heartbeat/IPaddr2", "linbit/drbd").forEach(agent -> Tool.require("/usr/lib/ocf/resource.d/" + agent));
		Books.Case c = Books.of("", design);
		String commands = RunbookSection.of(c.runbook(), List.of()).stream().filter(s -> s.title().endsWith(" " + tool + " commands")).flatMap(s -> s.steps().stream())
				.flatMap(s -> s.lines().stream()).collect(Collectors.joining("\n"));
		Files.writeString(directory.resolve("live.xml"), Tool.run(directory, "cibadmin", "--empty").assertOk().output()
				.replace("<nodes/>", "<nodes><node id='1' uname='a'/><node id='2' uname='b'/></nodes>"));
		// One process for each line: together they can outlast the time limit on a busy machine.
		for (String line : commands.replace("}\n", "}; ").lines().toList()) {
			Tool.Result result = Tool.run(directory, Map.of("CIB_file", "live.xml", "HOME", directory.toString()), "", "bash", "-ec",
					"systemd-ask-password() { echo 'a&b <\"c|\\1'; }\n" + line);
			assertEquals(0, result.exit(), line + "\n" + result.output());
		}
		String generated = c.plan().trees().getFirst().file(c.cluster().stack().configuration().path()).orElseThrow().content().text();
		assertEquals(meaning(Secrets.PLACEHOLDER.matcher(generated).replaceAll("a&amp;b &lt;&quot;c|\\\\1")), meaning(Files.readString(directory.resolve("live.xml"))));
	}

	private static String meaning(String cib) throws Exception {
		Set<String> facts = new TreeSet<>();
		Element root = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(cib))).getDocumentElement();
		collect((Element) root.getElementsByTagName("configuration").item(0), "", facts);
		// A running cluster fills these in by itself.
		facts.removeIf(f -> f.contains("/nodes") || f.contains("cluster-name"));
		return String.join("\n", facts);
	}

	/** Each element with its path and attributes; only resources keep their IDs, and members of a group their position. */
	private static void collect(Element element, String parent, Set<String> facts) {
		Map<String, String> attributes = new TreeMap<>();
		for (int i = 0; i < element.getAttributes().getLength(); i++) {
			attributes.put(element.getAttributes().item(i).getNodeName(), element.getAttributes().item(i).getNodeValue());
		}
		if (!Set.of("primitive", "group", "clone").contains(element.getTagName())) {
			attributes.remove("id");
		}
		// The default, which pcs writes out.
		attributes.remove("rsc-role", "Started");
		String path = parent + "/" + element.getTagName() + attributes;
		if (!attributes.isEmpty()) {
			facts.add(path);
		}
		int position = 0;
		for (int i = 0; i < element.getChildNodes().getLength(); i++) {
			if (element.getChildNodes().item(i) instanceof Element child) {
				collect(child, element.getTagName().equals("group") && child.getTagName().equals("primitive") ? path + position++ : path, facts);
			}
		}
	}
}
