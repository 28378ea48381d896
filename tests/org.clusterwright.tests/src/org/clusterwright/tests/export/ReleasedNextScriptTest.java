package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.core.document.SiteStep;
import org.clusterwright.core.document.SiteStep.Order;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Today's next.sh goes on where that of release 1.6.0 has stopped. */
@StartsPrograms
class ReleasedNextScriptTest {
	/** The state names its steps by a checksum, which changes with any generated file. Its format does not. */
	private static final String RENAME = """
			new=$(sed -n 's/^id=\\([^ ]*\\) .*/\\1/p' out/n1/next/change)
			for state in n?/var/lib/clusterwright-next/c; do
				read -r old mode run < $state/current
				echo "$new $mode $run" > $state/current
				[ $old = $new ] || mv $state/$old-$mode-$run $state/$new-$mode-$run
			done
			""";

	@Test
	void onlyTheStepsThatAreLeftRun(@TempDir Path root) throws IOException {
		SiteNodes site = new SiteNodes(root, 2);
		site.exportChange(List.of(step("a"), step("b")), List.of());
		site.shell("tar --no-same-owner -xzf "
				+ Designs.root().resolve("testdata/released/8c23595f/next-state.tar.gz") + "\n" + RENAME);
		site.follow("n1", "", "The change is complete");
		assertEquals(List.of("b n1", "b n2"), site.log().stream().sorted().toList());
	}

	private static SiteStep step(String word) {
		return SiteStep.run(Order.ORDERED, List.of("n1", "n2"), "echo " + word + " $(uname -n) >> ~/log")
				.withTitle(word);
	}
}
