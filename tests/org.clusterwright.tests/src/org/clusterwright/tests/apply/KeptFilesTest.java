package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.act.MountStorage;
import org.clusterwright.apply.act.NetworkGuard;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StagedNode;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Apply's commands on a node neither lose nor hide a user's files. */
@StartsPrograms
class KeptFilesTest {
	@TempDir
	Path directory;

	private Tool.Result shell(String script) {
		return Tool.run(directory, Map.of(), script, "sh", "-e");
	}

	private String revertAfter(String preparation) {
		shell("mkdir -p etc state/active$PWD/etc state/absent$PWD/etc; echo old > state/active$PWD/etc/changed\n"
				+ "touch state/absent$PWD/etc/added; echo mine | tee etc/changed etc/added\n" + preparation).assertOk();
		StagedNode node = new StagedNode(directory, "n1").silent("logger", "update-initramfs", "systemctl");
		node.run("state=$PWD/state seconds=0 unit=unit\nset -- $PWD/etc/changed $PWD/etc/added\n"
				+ DataLines.text(NetworkGuard.class, "revert.sh"), "").assertOk();
		return node.calls();
	}

	@Test
	void undoingANetworkChangeKeepsWhatWasEditedAtTheConsole() {
		assertHas(revertAfter(""), "state/reverted", "[reboot]");
		assertEquals("old\nmine\nmine\n", shell("cat etc/* state/reverted$PWD/etc/*").output());
	}

	@Test
	void theNetworkComesBackAlsoIfNoCopyCanBeMade() {
		assertHas(revertAfter("touch state/reverted"), "etc/.added.reverted");
		assertEquals("old\nmine\nmine\n", shell("cat etc/* etc/.*.reverted").output());
	}

	@Test
	void aMountPointThatCannotBeReadIsNotEmpty() {
		EffectiveVolume volume = Designs.effective(Designs.tutorial()).volumes().shared().orElseThrow();
		String check = MountStorage.onEmptyPoint(volume).getFirst().replace("/shared", "point");
		shell(check + "\nmkdir -p point/empty\n" + check).assertOk();
		assertHas(shell("touch point/file\n" + check).output(), "would hide");
		assertHas(shell("rm -r point; ln -s point point\n" + check).output(), "would hide");
	}

	@Test
	void aKeyIsCopiedOnlyIfItWasReadAndWhatItReplacesIsKept() throws IOException {
		shell("mkdir -p etc/corosync; echo new > etc/corosync/authkey").assertOk();
		RecordedCluster cluster = new RecordedCluster("blank", directory);
		cluster.reply("tar -C / -cf", 0, shell("tar -cf - etc/corosync/authkey | base64").output());
		cluster.perform(cluster.plan(RecordedCluster.DESIGN).plan().steps().stream()
				.filter(step -> step.title().equals("Create /etc/corosync/authkey")).findFirst().orElseThrow());
		List<String> scripts = cluster.scripts.stream().filter(script -> script.contains("tar -C /"))
				.map(script -> script.replace("tar -C /", "tar").replace("; sync", "")).toList();

		shell(scripts.getFirst()).assertOk();
		assertNotEquals(0, shell("mv etc away\n" + scripts.getFirst()).exit());
		shell("mv away etc; echo mine > etc/corosync/authkey\n" + scripts.getLast()).assertOk();
		assertEquals("new\nmine\n", shell("cat etc/corosync/*").output());
	}
}
