package org.clusterwright.core.runbook.pacemaker;

import java.util.List;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.NodeSections;
import org.clusterwright.core.runbook.OperatingSystem;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.setup.WorkloadSteps;
import org.clusterwright.model.stack.pacemaker.Distribution;

/** A distribution that runs Pacemaker. */
interface SystemdLinux extends OperatingSystem {
	/** initdb would take both from the caller's locale. Every node must have the locale, and has this one. */
	String INITDB = "initdb --encoding=UTF8 --locale=C.UTF-8 --auth-local=peer --auth-host=scram-sha-256 -D ";

	/** Writes what else the distribution needs before the cluster starts. */
	void prepare(RunbookCluster site, DocumentBuilder out);

	/** The commands that set up corosync-qnetd on a host of this distribution. */
	String installQnetd();

	String update();

	/** The command-line tools that its administrators configure Pacemaker with. */
	List<CibSyntax> shells();

	Distribution release();

	@Override
	default String nicNames() {
		return NetworkText.of(release()).nicNames();
	}

	@Override
	default String enableMultipath() {
		return WorkloadSteps.enableMultipath(release());
	}

	@Override
	default void restartNetwork(RunbookCluster site, DocumentBuilder out) {
		NetworkText.of(release()).restart(site, out);
	}

	@Override
	default String service(String name, String action) {
		return "systemctl " + action + " " + name;
	}

	@Override
	default String followLog() {
		return "journalctl -f -n 0";
	}

	@Override
	default BondMessages bondMessages() {
		return new BondMessages("kernel: %s: (slave %s): link status definitely down, disabling slave",
				"kernel: %s: (slave %s): making interface the new active one", "kernel: %s: (slave %s): link status definitely up");
	}

	static void clocks(RunbookCluster site, DocumentBuilder out, String file, String unit) {
		out.section("Clocks");
		out.text("You can only compare logs after a failure if the clocks agree. "
				+ (site.allHave(file) ? "The bundle has installed `" + file + "`. Apply it:" : "Add your time servers to `" + file + "`, or to the design with `ntp`. Then:"));
		out.run(site.onAll(), "systemctl restart " + unit + "\nchronyc sources");
		boolean hasZone = site.hasStep(Procedure.TIME_ZONE);
		out.text((hasZone ? NodeSections.timeZoneSentence(site) : "Give every node the same time zone, with `timedatectl set-timezone ZONE`.")
				+ (site.cluster().guests().all().stream().anyMatch(g -> g.settingOrDefault("clock").value().equals("localtime")) ? " Guests with `clock localtime` take their time from it." : ""));
		out.run(site.onAll(), NodeSections.timeZoneCommands(site));
		out.check(site.boxes(), "after a minute `chronyc sources` marks a server with `^*`");
	}
}
