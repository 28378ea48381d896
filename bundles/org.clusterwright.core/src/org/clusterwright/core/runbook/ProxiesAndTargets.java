package org.clusterwright.core.runbook;

import java.util.List;
import java.util.Optional;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.formats.setup.WorkloadSteps;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.ServicePrograms;

/** What to do before the cluster first starts HAProxy or an iSCSI target. */
record ProxiesAndTargets(RunbookCluster site) {
	private static final String HAPROXY_CFG = WorkloadSteps.HAPROXY_CFG;

	/** Whether the design has all the configuration of a server. */
	boolean configures(ServicePrograms.Used used) {
		String unit = used.program().script();
		return unit.equals("haproxy") && site.allHave(HAPROXY_CFG)
				|| List.of("target", "rtslib-fb-targetctl").contains(unit) && hasTarget();
	}

	private boolean hasTarget() {
		return site.cluster().services().all().stream().flatMap(service -> service.all().stream())
				.map(site.cluster().services()::definition).map(EffectiveResource::type)
				.anyMatch("iSCSITarget"::equals);
	}

	void write(DocumentBuilder out) {
		if (site.cluster().servicePrograms().all().stream()
				.anyMatch(used -> used.program().script().equals("haproxy") && configures(used))) {
			Optional<BuildStep> ports = BuildSteps.of(site.cluster()).find(WorkloadSteps.HAPROXY_PORTS);
			boolean selinux = ports.isPresent();
			out.section("HAProxy");
			out.text("The bundle has installed `" + HAPROXY_CFG + "`. Check it now and after every change: an error "
					+ "there stops HAProxy on every node."
					+ (selinux ? " SELinux allows HAProxy only the usual web ports unless you lift that limit." : ""));
			out.run(site.onAll(), WorkloadSteps.CHECK_HAPROXY
					+ ports.map(step -> "\n" + RunbookCluster.lines(step.commands())).orElse(""));
		}
		if (hasTarget()) {
			out.section("The iSCSI target");
			out.text("The cluster creates the target each time it starts it, so do not create or save one with "
					+ "`targetcli`. Give the initiators a timeout that outlasts a failover: with open-iscsi, "
					+ "`node.session.timeo.replacement_timeout`.");
			out.warn("If an initiator puts LVM on a LUN and a node has LVM installed, that node may activate the "
					+ "volumes too, which blocks failover and can corrupt them. On the nodes, `pvs` must never list a "
					+ "LUN or its backing disk. Exclude both with `global_filter` in `lvm.conf`.");
		}
	}
}
