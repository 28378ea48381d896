package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.List;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.text.WordList;

/**
 * Copies a secret file or directory between nodes, through the workstation's memory. A file that it replaces stays as a
 * numbered backup.
 */
record NodeCopy(String path, String from, List<String> to) implements Action {
	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void perform(Site site) throws IOException {
		if (to.isEmpty()) {
			return;
		}
		site.log("Copying " + path + " from " + from + " to " + WordList.of(to));
		// tar writes zeros for what it cannot read, so its exit status must count.
		NodeShell.Result packed = site.query(from,
				"bash -o pipefail -c 'tar -C / -cf - \"$0\" | base64' " + quote(path.substring(1)));
		if (!packed.isOk()) {
			throw new Refusal(RefusalCode.UNSEEN, path + " cannot be read on " + from + ": " + packed.errors().strip());
		}
		Shells.inParallel(to, node -> {
			site.run(node, Scripts.print(packed.output()) + " | base64 -d | tar -C / --backup=numbered -xpmf -; sync");
			return node;
		});
	}

	@Override
	public void describe(DocumentBuilder out) {
		String directory = path.substring(0, path.lastIndexOf('/') + 1);
		to.forEach(node -> out.run(Action.on(List.of(from)),
				"scp -pr " + quote(path) + " " + quote("root@" + node + ":" + directory)));
	}
}
