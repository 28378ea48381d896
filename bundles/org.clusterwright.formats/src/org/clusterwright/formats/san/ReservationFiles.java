package org.clusterwright.formats.san;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.DeviceNames;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReservationSetup;
import org.clusterwright.model.effective.ReservationSetup.Registration;

/** What fencing by reservations needs on a node: its key for multipathd, and the watchdog that resets it. */
public final class ReservationFiles implements NativeFormat {
	public static final String PROGRAM = "/usr/local/sbin/clusterwright-reservations";
	public static final String WATCHDOG = "clusterwright-fence-watchdog.service";
	public static final String UNIT = SanFile.UNITS + WATCHDOG;
	private static final String WITH_CLUSTER = SanFile.UNITS + "corosync.service.d/fence-watchdog.conf";
	/** PartOf follows only a stop that was asked for, so the watchdog outlives a corosync that has died. */
	private static final String UNIT_TEXT = """
			[Unit]
			Description=Watchdog that resets this node once it has lost its reservation key
			ConditionVirtualization=!container
			PartOf=corosync.service
			Before=corosync.service
			After=clusterwright-iscsi.service iscsi.service open-iscsi.service multipathd.service

			[Service]
			Restart=always
			RestartSec=1
			OOMScoreAdjust=-1000
			Nice=-10
			""";

	/** Whether it is a file that this format writes. */
	public static boolean isOwn(String path) {
		return List.of(PROGRAM, UNIT, WITH_CLUSTER).contains(path) || AgentNeeds.ofAllAgents("key-file").contains(path);
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		ReservationSetup setup = cluster.reservations();
		if (setup.registrations().isEmpty()) {
			return List.of();
		}
		Origin fixed = new Origin.Default(setup.registrations().getFirst().agent().origin().element(),
				"fencing by reservations");
		List<NativeFile> files = new ArrayList<>(List.of(SanFile.program(PROGRAM, fixed, "reservations.py")));
		if (setup.hasWatchdog()) {
			OptionalLong silence = setup.silenceSeconds(cluster.iscsi());
			files.add(SanFile.fixed(UNIT, fixed, UNIT_TEXT + "ExecStart=" + PROGRAM + " watch"
					+ (silence.isPresent() ? " " + silence.getAsLong() : "") + "\n"));
			files.add(SanFile.fixed(WITH_CLUSTER, fixed, "[Unit]\nWants=" + WATCHDOG + "\n"));
		}
		if (setup.disks().stream().anyMatch(disk -> DeviceNames.mapName(disk).isPresent())) {
			for (EffectiveNode node : cluster.nodes()) {
				setup.key(node).ifPresent(key -> files.add(keyFile(setup.of(node).getFirst(), key, fixed)));
			}
		}
		return files;
	}

	/** fence_mpath cannot register without it. With fence_scsi, a path that comes back later would have no key. */
	private static NativeFile keyFile(Registration registration, Effective<String> key, Origin fixed) {
		return SanFile.whole(AgentNeeds.facts(registration.agent().agent(), "key-file").getFirst(), new TracedWriter()
				.put(fixed, "defaults {\n\treservation_key 0x").put(key).put(fixed, "\n}\n"),
				Optional.of(registration.node()));
	}
}
