package org.clusterwright.apply.step;

import java.io.IOException;
import java.util.List;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;

/**
 * Runs a script that is too long or too private to be shown.
 *
 * @param what stands for it in the log
 */
public record NodeScript(Risk risk, List<String> nodes, String what, String script) implements Action {
	@Override
	public void perform(Site site) throws IOException {
		for (String node : nodes) {
			site.log(node + ": " + what);
			site.run(node, script);
		}
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.text(RichText.plain(what));
	}

	@Override
	public String toString() {
		return what;
	}
}
