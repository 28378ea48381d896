package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.apply.job.FolderUpdate;
import org.clusterwright.formats.setup.UpdateScript;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A folder of updates that release 1.6.0 has collected. */
@StartsPrograms
class ReleasedUpdatesTest {
	@Test
	void itIsReadWholeAndCanBeCollectedAgain(@TempDir Path root) throws IOException {
		OfflineSite site = new OfflineSite(root, "debian12").withMirror();
		String unpack = "tar --no-same-owner -xzf "
				+ Designs.root().resolve("testdata/released/8c23595f/updates.tar.gz");
		Path folder = root.resolve("updates");
		site.shell(unpack + "; mkdir n1; rm updates/libextra_2_all.deb");
		String damage = assertThrows(IOException.class, () -> FolderUpdate.read(folder, site.node.design(), false))
				.getMessage();
		assertTrue(damage.contains("libextra"), damage);
		site.shell(unpack);
		FolderUpdate.read(folder, site.node.design(), false);

		site.run("cd ~/mirror; dpkg -i corosync_* libknet_* libdeep_* rsync_* libevent_*");
		site.run(UpdateScript.listCommand(site.node.design().cluster().stack().name()));
		site.run("sh ~/updates/update.sh");
		assertEquals(List.of("libdeep", "libextra", "libknet", "rsync"), site.run("dpkg-query -W").lines()
				.filter(line -> line.endsWith(":2")).map(line -> line.split("\\s")[0]).sorted().toList());
		site.cli("collect ./a.cluster --sources ./sources -o ./updates --updates ./n1/n1.txt").assertExit(0);
		assertTrue(Files.notExists(folder.resolve(".replaced")), "its files are known as collected ones");
	}
}
