package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.Map;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.IscsiTargets;
import org.clusterwright.model.effective.ReservationSetup;

/** The parameters of iSCSI targets, and of fencing by reservations. */
final class SharedDiskSettings {
	private static final String ISCSID = "iscsid.conf";
	private static final ValueType NAME = new ValueType.Form(
			"iqn\\.[0-9]{4}-[0-9]{2}\\.[\\w.:-]{1,180}|(eui|naa)\\.\\p{XDigit}{16,32}",
			"an iSCSI name, such as iqn.2003-01.com.example:name");
	private static final ValueType USER = new ValueType.Form("[!-~]{1,255}", "a user name without spaces");

	static final Map<String, List<SettingSpec>> BLOCKS = Map.of(IscsiTargets.BLOCK, List.of(
			spec(IscsiTargets.IQN, NAME, "The target's name, as the array shows it. Required"),
			spec(IscsiTargets.PORTALS, ValueType.TEXT, "The target's addresses, one for each path. Write ADDRESS:PORT "
					+ "for another port than 3260. Required").many(),
			spec(IscsiTargets.USER, USER, "The CHAP user as which the nodes log in"),
			spec(IscsiTargets.PASSWORD, ValueType.TEXT, "The CHAP password, as a secret"),
			spec(IscsiTargets.MUTUAL + IscsiTargets.USER, USER, "For mutual CHAP, the user that the target answers as"),
			spec(IscsiTargets.MUTUAL + IscsiTargets.PASSWORD, ValueType.TEXT,
					"For mutual CHAP, the target's password, as a secret"),
			spec(IscsiTargets.PING, ValueType.seconds(1, 300), "How often a path is tested, and how long the answer "
					+ "may take. A silent path is left after twice this time and 5 s")
					.orElse(IscsiTargets.USUAL_PING + "s"),
			spec(IscsiTargets.TIMEOUT, ValueType.seconds(5, 86_400), "How long I/O waits once all paths are lost, "
					+ "before it fails. It must outlast a takeover between the array's controllers")
					.orElse(IscsiTargets.USUAL_TIMEOUT + "s")),
			"node", List.of(
					spec(IscsiTargets.INITIATOR, NAME, "The name under which iSCSI targets know the node. By default, "
							+ "it follows from the domain and the node's name"),
					spec(IscsiTargets.OF_NODE + IscsiTargets.USER, USER,
							"The node's own CHAP user, in place of that of the iSCSI targets"),
					spec(IscsiTargets.OF_NODE + IscsiTargets.PASSWORD, ValueType.TEXT,
							"The node's own CHAP password, as a secret")),
			ReservationSetup.SECTION, List.of(SettingSpec.of(ReservationSetup.WATCHDOG, ValueType.FLAG,
					"Whether a node resets itself once fence_scsi or fence_mpath has removed its key. The default is "
							+ "yes if the design manages storage", "Clusterwright")));

	private SharedDiskSettings() {
	}

	private static SettingSpec spec(String key, ValueType type, String doc) {
		return SettingSpec.of(key, type, doc, ISCSID);
	}
}
