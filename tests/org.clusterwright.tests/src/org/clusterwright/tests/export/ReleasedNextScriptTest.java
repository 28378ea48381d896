package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;

import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Today's next.sh knows the state in which that of release 1.6.0 has left a change. */
@StartsPrograms
class ReleasedNextScriptTest {
	@Test
	void noChangeBeginsOverAnUnfinishedOneUnasked(@TempDir Path root) throws IOException {
		SiteNodes site = new SiteNodes(root, 2);
		site.exportChange("");
		site.shell("tar --no-same-owner -xzf "
				+ Designs.root().resolve("testdata/released/8c23595f/next-state.tar.gz"));
		String state = site.shell("cd n1/var/lib/clusterwright-next/c; cat current log */*.done");
		site.assertOnlySays(3, "n1", "sh " + site.bundle("n1") + "/next.sh", "Finish that with its own bundle");

		site.start("n1", "", "yes\n").assertOk();
		site.start("n1", "", "").assertOk();
		assertEquals(2, site.log().size());
		assertEquals(state, site.shell("cd n1/var/lib/clusterwright-next/c; cat current log */*.done"));
	}
}
