package org.clusterwright.remote.ui.status;

import org.eclipse.osgi.util.NLS;

/** The texts of this package. */
public final class Messages extends NLS {
	public static String age_now;
	public static String age_old;
	public static String cause_copyAll;
	public static String cause_keep;
	public static String cause_less;
	public static String cause_more;
	public static String cause_others;
	public static String clusters_failover;
	public static String clusters_list;
	public static String clusters_unasked;
	public static String empty_connect;
	public static String empty_design;
	public static String empty_nodes;
	public static String empty_off;
	public static String empty_practice;
	public static String incident_last;
	public static String incident_logs;
	public static String incident_noAnswer;
	public static String incident_noLog;
	public static String incident_none;
	public static String incident_others;
	public static String incident_reason;
	public static String incident_tooLong;
	public static String incident_unknown;
	public static String incident_unread;
	public static String incident_verdict;
	public static String judged_fenced;
	public static String judged_connecting;
	public static String judged_fine;
	public static String judged_stale;
	public static String tab_nodes;
	public static String tab_resources;
	public static String table_thing;
	public static String test_aim;
	public static String test_begin;
	public static String test_choose;
	public static String test_discard;
	public static String test_fail;
	public static String test_failed;
	public static String test_finish;
	public static String test_hangIt;
	public static String test_hangPractice;
	public static String test_hopeless;
	public static String test_job;
	public static String test_moment;
	public static String test_noPlan;
	public static String test_none;
	public static String test_pass;
	public static String test_passed;
	public static String test_report;
	public static String test_runs;
	public static String test_stopped;
	public static String test_title;
	public static String test_unproven;
	public static String test_what;
	public static String test_writing;
	public static String test_yourself;
	public static String tab_failover;
	public static String clusters_columns;
	public static String judged_limits;

	static {
		NLS.initializeMessages("org.clusterwright.remote.ui.status.messages", Messages.class);
	}

	private Messages() {
	}
}
