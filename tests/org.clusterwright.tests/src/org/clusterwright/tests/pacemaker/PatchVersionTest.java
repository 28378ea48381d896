package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.clusterwright.apply.act.CibPush;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The patches of apply and of the load step yield to a change of the configuration, and not to one of the status: with
 * the installed Pacemaker, and by the recorded answers of a newer one. "releng/bed apply-kinds races" meets daemons.
 */
@StartsPrograms
class PatchVersionTest {
	private static final String CIB = """
			<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.7" admin_epoch="2" epoch="5" num_updates="8">
			  <configuration>
			    <crm_config>
			      <cluster_property_set id="cib-bootstrap-options">
			        <nvpair id="delay" name="cluster-delay" value="61s"/>
			      </cluster_property_set>
			    </crm_config>
			    <nodes/>
			    <resources/>
			    <constraints/>
			  </configuration>
			  <status/>
			</cib>
			""";
	private static final Map<String, String> CHANGES = Map.of("nothing", ":",
			"status", "sed -i 's/num_updates=\"8/&1/' live.xml",
			"configuration", "crm_attribute --name batch-limit --update 7");

	private static Map<String, String> scripts;

	@TempDir
	Path folder;

	@BeforeAll
	static void readScripts() {
		Tool.require("cibadmin");
		String load = new Cib().generate(Designs.effective(Designs.read("examples/nfs.cluster"))).get(1).content()
				.text().replace("\nhere\n", "\n").replace(Cib.PATH.text(), "after");
		scripts = Map.of("load", "set -- --replace --yes\n" + load,
				"apply", "work=. admin_epoch=2 epoch=5 conflict=223\n" + DataLines.text(CibPush.class, "push.sh"));
	}

	/** @param functions stand in for the programs of their names */
	private Tool.Result run(String script, String functions) throws IOException {
		Files.writeString(folder.resolve("live.xml"), CIB);
		Files.writeString(folder.resolve("before"), CIB);
		Files.writeString(folder.resolve("after"), CIB.replace("61s", "62s"));
		Files.writeString(folder.resolve("run.sh"), "PATH=$PATH:/usr/sbin\n" + functions + scripts.get(script));
		return Tool.run(folder, Map.of("CIB_file", folder.resolve("live.xml").toString()), "", "sh", "run.sh");
	}

	@ParameterizedTest
	@CsvSource({"apply, nothing, 0, 0", "apply, status, 0, 0", "apply, configuration, 223, 103",
			"load, nothing, 0, 0", "load, status, 0, 0", "load, configuration, 1, 103"})
	void onlyAChangeOfTheConfigurationStopsThePatch(String script, String change, int exit, int recordedExit)
			throws IOException {
		Tool.Result result = run(script, """
				cibadmin() {
					if [ "$1" = --patch ]; then %s; tee sent | command cibadmin "$@"; else command cibadmin "$@"; fi
				}
				""".formatted(CHANGES.get(change)));
		assertEquals(exit, result.exit(), result.output());
		String live = Files.readString(folder.resolve("live.xml"));
		assertEquals(exit == 0, live.contains("62s"), live);
		assertEquals(exit != 0, live.contains("batch-limit"), live);

		String version = Files.readString(folder.resolve("sent")).replaceAll("(?s).*<version>|</version>.*", "")
				.replace("2", "A").replace("5", "E").replace("6", "E+1").replace("8", "N");
		String answer = "\n" + version + "|" + change + "|" + recordedExit + "|";
		assertTrue(Designs.read("testdata/pacemaker/patch-versions.txt").contains(answer), "not recorded:" + answer);
	}

	/** A restored backup can look like this. Pacemaker would take the patch, because its epoch is higher. */
	@ParameterizedTest
	@CsvSource({"apply, 223", "load, 1"})
	void aHigherAdminEpochWithALowerEpochIsAChangeToo(String script, int exit) throws IOException {
		Tool.Result result = run(script, """
				crm_diff() {
					case $* in *--patch*) sed -i 's/"2" epoch="5"/"3" epoch="1"/' live.xml ;; esac
					command crm_diff "$@"
				}
				""");
		assertEquals(exit, result.exit(), result.output());
		assertFalse(Files.readString(folder.resolve("live.xml")).contains("62s"));
	}
}
