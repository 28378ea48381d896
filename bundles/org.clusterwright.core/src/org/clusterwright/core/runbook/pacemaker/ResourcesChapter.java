package org.clusterwright.core.runbook.pacemaker;

import static org.clusterwright.core.runbook.Headings.link;
import static org.clusterwright.core.runbook.RunbookCluster.code;
import static org.clusterwright.core.runbook.RunbookCluster.listed;
import static org.clusterwright.formats.ShellWords.quote;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.probes.ReadinessScript;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.Placement;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.ServiceData;
import org.clusterwright.core.runbook.SwitchoverSteps;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;

/** Handing storage, services and guests over to Pacemaker. */
record ResourcesChapter(RunbookCluster site, DocumentBuilder out, Resources resources) {
	void write() {
		out.chapter("Hand over to Pacemaker");
		ServiceData.write(site, out);
		if (site.hasStep(Procedure.STORAGE_RELEASE)) {
			out.section("Stop what was started by hand");
			out.text("From now on Pacemaker starts the storage. Do not add its file systems to `/etc/fstab`.");
			out.run(site.on(site.withStep(Procedure.STORAGE_RELEASE)), "sh steps/" + Procedure.STORAGE_RELEASE);
		}
		load();
		resources.services().stream().filter(s -> Placement.nodes(site, s).size() > 1 && !Placement.followsStore(site, s))
				.findFirst().ifPresent(this::move);
	}

	private String ready() {
		return "sh " + ReadinessScript.NAME + " --cib " + site.cluster().stack().configuration().path();
	}

	private void load() {
		out.section("Load the resources");
		out.table(List.of("Resource", "Agents, in start order", "Starts after"), resources.top().map(this::row).toList());
		out.run("First, on " + site.all() + ":", ready());
		out.check(site.boxes(), "no resource is `not ready`; what lies on the cluster's storage is `not checked` so far");
		out.text("The script loads " + RichText.value(site.cluster().stack().configuration().path()) + " in one step, so that nothing starts before its constraints exist. "
				+ link(CibCommands.title(new PcsSyntax())) + " shows the same configuration as commands.");
		out.run("Once, on " + code(site.first()) + ":", "sh steps/" + Procedure.LOAD_CIB + " && crm_resource --wait && pcs status");
		out.run("These have `autostart no` in the design. To start them, on any node:", resources.command("enable", resources.disabled()));
		out.check(List.of(), "everything is running, and there are no `Failed Resource Actions`");
	}

	private List<String> row(ConfigElement resource) {
		String agents = resource.all().filter(e -> e.tag().equals("primitive")).flatMap(e -> e.value("type").stream()).map(RichText::value).collect(Collectors.joining(", "));
		List<String> after = resources.cib().all().filter(e -> e.value("then").equals(Optional.of(resource.id()))).flatMap(e -> e.value("first").stream())
				.map(RichText::value).toList();
		return List.of(RichText.value(resource.id()), agents, after.isEmpty() ? RunbookCluster.NOTHING : listed(after));
	}

	private void move(EffectiveService service) {
		EffectiveNode home = Placement.nodes(site, service).getFirst();
		String where = resources.id(service) + " " + quote(home.uname().value()) + " --wait\n";
		out.section(service.isVm() ? "Move a running guest" : "Move a service");
		Optional<SwitchoverSteps> switchover = SwitchoverSteps.of(site, service);
		if (switchover.isPresent()) {
			switchover.get().write(out);
			out.check(List.of(), "it runs with the new primary, and the former one is its replica");
			return;
		}
		out.text("Move it away from " + code(home) + " and back while you ping it. If it has started on another "
				+ "node, do this twice. Do not skip the last command: it removes the constraints of the other two.");
		// It starts on whichever node is ready first, and pcs refuses a move to the node where it runs.
		out.run(site.onAny(), "pcs resource ban " + where + "pcs resource move-with-constraint " + where
				+ "pcs resource clear " + resources.id(service));
		if (resources.migratesLive(service)) {
			out.text("If a live migration fails, Pacemaker restarts the guest instead, so check its uptime. The usual cause is " + link(Headings.SSH) + ".");
		}
		out.check(List.of(), "moved and moved back");
	}
}
