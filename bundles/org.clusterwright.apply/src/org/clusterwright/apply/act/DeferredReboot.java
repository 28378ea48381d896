package org.clusterwright.apply.act;

import java.io.IOException;
import java.util.List;

import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.text.DataLines;

/** Has nodes reboot just after this run has ended, since one of them is the machine that it runs on. */
record DeferredReboot(Reboot reboot) implements Action {
	private static final String SCRIPT = "/run/clusterwright-apply-reboot.sh";

	@Override
	public List<String> nodes() {
		return reboot.nodes();
	}

	@Override
	public List<String> commandLines() {
		return reboot.commandLines();
	}

	@Override
	public Risk risk() {
		return reboot.risk();
	}

	@Override
	public void perform(Site site) throws IOException {
		new NewLogin(nodes()).perform(site);
		String script = "state=" + Scripts.STATE + "\n" + DataLines.text(DeferredReboot.class, "deferred-reboot.sh");
		Shells.inParallel(nodes(), node -> {
			reboot.record(site, node);
			site.run(node, Scripts.print(script) + " > " + SCRIPT + "\nsystemd-run --quiet /bin/sh " + SCRIPT);
			return node;
		});
	}

	@Override
	public void describe(DocumentBuilder out) {
		reboot.describe(out);
	}
}
