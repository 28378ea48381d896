package org.clusterwright.tests.nativeedit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.clusterwright.core.editing.edits.Renames;
import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A change of cib.xml, or of a name, lands where a person would have made it in the design. */
class CibParametersTest {
	private static final String DESIGN = """
			cluster c {
			    stack el9
			    fence-device bmc agent fence_ipmilan { username a  password secret p }
			    node n1 { method m { call bmc ip 10.0.0.9 } }
			    node n2 { method m { call bmc ip 10.0.0.8 } }
			    guest mail
			    vm mail { path /vms }
			    service web { start ip 10.0.0.5/24 { start apache site } }
			%s}
			""";

	private static String cib(String design) {
		return new Cib().generate(Designs.effective(design)).getFirst().content().text();
	}

	private static List<String> problems(String design) {
		return Designs.LANGUAGE.validate(design).findings().stream()
				.filter(finding -> finding.code().name().startsWith("CONFIG_")).map(Finding::message).toList();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			(site-apache-start[^>]*timeout=")\\w+    | $1300s | start apache site { start-timeout 300s }
			(site-apache-stop[^>]*timeout=")\\w+     | $13min | start apache site { stop-timeout 180s }
			(site-apache-monitor[^>]*timeout=")\\w+  | $145   | start apache site { monitor-timeout 45s }
			(site-apache-monitor[^>]* interval=")\\w+ | $130s | start apache site { monitor-interval 30s }
			(mail-migrate_to[^>]*timeout=")\\w+      | $1600s | migrate-timeout 600s
			(mail-stop[^>]*timeout=")\\w+            | $1600s | stop-timeout 600s
			(web-meta[^>]*stickiness" value=")\\w+   | $150   | stickiness 50
			("web-meta_attributes">) | $1<nvpair id="x" name="priority" value="5"/> | priority 5
			("web-meta_attributes">) | $1<nvpair id="x" name="critical" value="false"/> | option critical false
			(name="cidr_netmask" value="24"/>) | $1<nvpair id="x" name="iflabel" value="web"/> | iflabel web
			""")
	void anEditUsesTheDesignsOwnParameter(String from, String to, String expected) {
		String design = DESIGN.formatted("");
		String file = cib(design).replaceFirst(from, to.replace("$1", "$1\\"));
		NativeEdit edit = new EditableDesign(Designs.LANGUAGE, design).propose("n1", Cib.PATH, file);
		// Where the design would spell or lay out the line differently, the user is asked first.
		String edited = (edit instanceof NativeEdit.Refused refused && !refused.offers().isEmpty()
				? refused.offers().getFirst().proposal()
				: assertInstanceOf(NativeEdit.Proposal.class, edit, edit::toString)).design();
		assertTrue(edited.replaceAll("\\s+", " ").contains(expected), edited);
		assertEquals(List.of(), problems(edited));
		assertEquals(List.of(), CibTree.of(Designs.effective(edited)).all().flatMap(e -> e.attributes().entrySet()
				.stream()).filter(attribute -> attribute.getValue().origin().element() instanceof ConfigEntry)
				.map(Map.Entry::getKey).filter(name -> !name.equals("id")).toList(), edited);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			(drbd-web-start[^>]*timeout=")\\w+    | start-timeout
			(drbd-web-monitor[^>]* interval=")\\w+ | monitor-interval
			(web_fs-stop[^>]*timeout=")\\w+       | stop-timeout
			""")
	void aTimeOfStorageBecomesItsParameter(String from, String key) throws IOException {
		String design = Files.readString(Designs.root().resolve("examples/apache.cluster"));
		String file = cib(design).replaceFirst(from, "$1\\300s");
		NativeEdit edit = new EditableDesign(Designs.LANGUAGE, design).propose("node1", Cib.PATH, file);
		String edited = (edit instanceof NativeEdit.Refused refused && !refused.offers().isEmpty()
				? refused.offers().getFirst().proposal()
				: assertInstanceOf(NativeEdit.Proposal.class, edit, edit::toString)).design();
		assertTrue(edited.contains(key + " 300s") && !edited.contains("configure"), edited);
	}

	@Test
	void aRenameReachesTheConfigureBlocks() {
		String design = DESIGN.formatted("""
				    configure cib {
				        group web { primitive site-apache { params { description web } } }
				        order late { first web  then mail }
				        location near { rsc web  node n1  score 5 }
				        location far { rsc mail  rule { score 5
				            expression { attribute "#uname"  operation eq  value n1 } } }
				        node n1 { params { rack n1 } }
				    }
				    configure corosync { node n1 { ring1_addr 10.9.0.1 } }
				""");
		for (List<String> names : List.of(List.of("web", "shop"), List.of("site", "pages"), List.of("mail", "post"),
				List.of("n1", "left"))) {
			EditResult result = new ClusterEditor(Designs.LANGUAGE).edit(design, cluster -> {
				List<Named> all = new ArrayList<>();
				cluster.eAllContents().forEachRemaining(element -> {
					if (element instanceof Named named && names.get(0).equals(named.getName())) {
						all.add(named);
					}
				});
				Renames.rename(all.getFirst(), names.get(1));
			});
			design = Replacement.apply(design, assertInstanceOf(EditResult.Edited.class, result).replacements());
		}
		assertEquals("configure cib { group shop { primitive pages-apache { params { description web } } } "
				+ "order late { first shop then post } location near { rsc shop node left score 5 } location far { rsc "
				+ "post rule { score 5 expression { attribute \"#uname\" operation eq value left } } } node left { "
				+ "params { rack n1 } } } configure corosync { node left { ring1_addr 10.9.0.1 } } } ",
				design.substring(design.indexOf("configure")).replaceAll("\\s+", " "));
		assertEquals(List.of(), problems(design));
	}

	@Test
	void aParameterThatAnOverrideHidesIsPointedOut() {
		String design = DESIGN.formatted("configure cib { group web { primitive site-apache { op stop { timeout 70 } } "
				+ "} }");
		assertEquals(List.of(), problems(design));
		String stated = design.replace("apache site", "apache site { stop-timeout 90s }");
		assertTrue(Designs.codes(stated).contains("override-contradicts"));
		assertEquals(List.of("'stop-timeout' has no effect, because the configure block changes or removes it in "
				+ "site-apache"), problems(stated.replace("timeout 70", "without timeout")));
	}
}
