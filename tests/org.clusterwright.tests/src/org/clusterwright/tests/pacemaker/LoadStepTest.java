package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.core.output.write.SecretInsertion;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The step that loads the CIB, with the real cibadmin working on a file. */
@StartsPrograms
class LoadStepTest {
	private static final String PASSWORD = " a&b<c>\"d'\\1 $x=@SECRET(pdu)@";
	private static final String SECRETS = "# fencing\nipmi=" + PASSWORD + "\r\npdu=two\n";

	@TempDir
	Path folder;
	private EffectiveCluster cluster;
	private Path live;

	@BeforeEach
	void stage() throws IOException {
		stage(Cases.design("an-clusterA.cluster"));
	}

	private void stage(String design) throws IOException {
		Tool.require("cibadmin");
		cluster = Designs.effective(design);
		List<NativeFile> files = new Cib().generate(cluster);
		Files.writeString(folder.resolve("cib.xml"), files.get(0).content().text());
		Files.writeString(folder.resolve("load.sh"), files.get(1).content().text().replace("\nhere\n", "\n").replace(Cib.PATH.text(), "cib.xml"));
		live = Files.writeString(folder.resolve("live.xml"), Tool.run(folder, "cibadmin", "--empty").assertOk().output());
	}

	private Tool.Result load(String secrets, String mode) {
		return Tool.run(folder, Map.of("CIB_file", live.toString()), secrets, "sh", "load.sh", mode);
	}

	private void assertLoaded(ConfigElement tree) throws IOException {
		assertEquals(tree.all().flatMap(e -> e.value("id").stream()).toList(),
				Pattern.compile(" id=\"([^\"]+)\"").matcher(Files.readString(live)).results().map(m -> m.group(1)).toList());
	}

	private void assertRefused(String secrets, String mode, String reason) throws IOException {
		String before = Files.readString(live);
		Tool.Result result = load(secrets, mode);
		assertTrue(result.exit() == 1 && result.output().contains(reason), result.output());
		assertEquals(before, Files.readString(live));
	}

	@Test
	void readsSecretsAsInstallDoes() throws IOException {
		assertRefused("ipmi=a\nipmi=b\npdu=c\n", "", "standard input:2: the secret ipmi appears twice");
		String output = load("\ufeffipmi=\"hunter2\"\r\npdu=two\r\n", "").assertOk().output();
		assertTrue(output.contains(":1: warning: the value of the secret ipmi is in quotes") && !output.contains("hunter2"), output);
	}

	@Test
	void loadsFencingThenEverything() throws IOException {
		load(SECRETS, "fencing").assertOk();
		assertLoaded(CibTree.fencingOnly(cluster));
		load(SECRETS, "").assertOk();
		assertLoaded(CibTree.of(cluster));
		assertEquals(PASSWORD, Tool.run(folder, "xmllint", "--xpath", "string(//nvpair[@name='password']/@value)", "live.xml").output().stripTrailing());
	}

	@Test
	void aStatedLockManagerStartsBeforeTheVolumesExist() throws IOException {
		stage(Designs.read("testdata/machines/gfs2-primitives.cluster"));
		load("", "fencing").assertOk();
		assertLoaded(CibTree.fencingOnly(cluster));
		assertTrue(Files.readString(live).contains("controld") && !Files.readString(live).contains("Filesystem"));
		load("", "").assertOk();
		assertLoaded(CibTree.of(cluster));
	}

	@Test
	void leavesARunningClusterAloneUnlessTold() throws IOException {
		assertRefused("ipmi=x\n", "", "secret pdu");
		load(SECRETS, "").assertOk();
		assertRefused(SECRETS, "", "--replace");
		assertRefused(SECRETS, "fencing", "--replace");
		load(SECRETS, "--replace").assertOk();
		Files.writeString(live, Files.readString(live).replace("location-ipmi_an01", "drbd-fence-by-handler-r0-drbd-r0-clone"));
		assertRefused(SECRETS, "--replace", "DRBD has fenced a peer");
	}

	@Test
	void refusesTheFileOfAnEarlierBundle() throws IOException {
		Files.copy(folder.resolve("load.sh"), Files.createDirectory(folder.resolve("steps")).resolve("load.sh"));
		Path bundled = Files.createDirectory(folder.resolve("files")).resolve("cib.xml");
		String installed = Files.readString(folder.resolve("cib.xml"));
		String empty = Files.readString(live);
		Map<String, String> environment = Map.of("CIB_file", live.toString());
		Files.writeString(bundled, installed.replaceFirst(" epoch=\"[0-9]+\"", " epoch=\"99\""));
		Tool.Result refused = Tool.run(folder, environment, SECRETS, "sh", "steps/load.sh");
		assertTrue(refused.exit() == 1 && refused.output().contains("not of version 99"), refused.output());
		assertEquals(empty, Files.readString(live));
		Files.writeString(bundled, installed + "\n");
		assertTrue(Tool.run(folder, environment, SECRETS, "sh", "steps/load.sh").assertOk().output()
				.contains("differs from the one in this bundle"));
	}

	@Test
	void noGeneratedFileHoldsAFencePassword() {
		SecretInsertion filled = SecretInsertion.into((Plan) new Planner().plan(cluster, List.of()), name -> Optional.of("hunter2"));
		assertEquals(List.of(), filled.files().stream().filter(f -> new String(f.content(), StandardCharsets.UTF_8).contains("hunter2")).map(f -> f.path()).toList());
	}
}
