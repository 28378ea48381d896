package org.clusterwright.remote.ui.cluster;

import org.eclipse.osgi.util.NLS;

/** The texts of this package. */
public final class Messages extends NLS {
	public static String changed_compared;
	public static String changed_detail;
	public static String changed_known;
	public static String changed_message;
	public static String changed_now;
	public static String changed_remove;
	public static String changed_title;
	public static String changed_window;
	public static String cluster_noDesign;
	public static String cluster_noNodes;
	public static String cluster_reading;
	public static String column_latency;
	public static String column_node;
	public static String column_sessions;
	public static String column_state;
	public static String host_address;
	public static String host_all;
	public static String host_badAddress;
	public static String host_badJump;
	public static String host_badName;
	public static String host_badPort;
	public static String host_badUser;
	public static String host_el6;
	public static String host_el6Warning;
	public static String import_legacy;
	public static String host_jump;
	public static String host_key;
	public static String host_message;
	public static String host_name;
	public static String host_new;
	public static String host_port;
	public static String host_title;
	public static String host_user;
	public static String host_window;
	public static String latency_millis;
	public static String node_legacy;
	public static String node_notInDesign;
	public static String pick_message;
	public static String pick_title;
	public static String place_practice;
	public static String place_site;
	public static String practice_choose;
	public static String practice_noDesign;
	public static String practice_noSettings;
	public static String practice_title;
	public static String readOnly_title;
	public static String state_booting;
	public static String state_crashed;
	public static String state_poweredOff;
	public static String secret_again;
	public static String secret_keep;
	public static String secret_keeping;
	public static String secret_title;
	public static String state_connecting;
	public static String state_failed;
	public static String state_keyChanged;
	public static String state_keyRefused;
	public static String state_legacy;
	public static String state_lost;
	public static String state_noAnswer;
	public static String state_off;
	public static String state_silent;
	public static String state_leftDesign;
	public static String state_up;
	public static String state_upIgnoring;
	public static String step_again;
	public static String step_cancel;
	public static String step_compare;
	public static String step_now;
	public static String step_settings;
	public static String trust_ask;
	public static String trust_no;
	public static String trust_title;
	public static String trust_yes;

	static {
		NLS.initializeMessages("org.clusterwright.remote.ui.cluster.messages", Messages.class);
	}

	private Messages() {
	}
}
