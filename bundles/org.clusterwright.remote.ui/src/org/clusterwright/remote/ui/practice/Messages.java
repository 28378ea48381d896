package org.clusterwright.remote.ui.practice;

import org.eclipse.osgi.util.NLS;

/** The texts of this package. */
public final class Messages extends NLS {
	public static String about_message;
	public static String about_secrets;
	public static String about_standIns;
	public static String bar_break;
	public static String bar_broken;
	public static String bar_brokenUnnoticed;
	public static String bar_cancel;
	public static String bar_changed;
	public static String bar_off;
	public static String bar_start;
	public static String exit_ask;
	public static String exit_keep;
	public static String exit_stop;
	public static String failed_change;
	public static String failed_predict;
	public static String failed_start;
	public static String image_ask;
	public static String image_build;
	public static String job_change;
	public static String job_find;
	public static String job_start;
	public static String journal_message;
	public static String menu_crash;
	public static String menu_cut;
	public static String menu_fail;
	public static String menu_heal;
	public static String menu_healAll;
	public static String menu_healNode;
	public static String menu_journal;
	public static String menu_part;
	public static String menu_shared;
	public static String menu_simulated;
	public static String menu_stop;
	public static String menu_unplug;
	public static String stack_ask;
	public static String stack_on;
	public static String stack_predict;
	public static String start_changed;
	public static String start_plan;
	public static String start_continue;
	public static String start_reading;
	public static String start_replace;
	public static String start_replaceAsk;
	public static String start_restart;
	public static String start_syntax;
	public static String start_unsaved;
	public static String started_troubles;
	public static String step_checking;
	public static String step_stopping;
	public static String stopAsk;
	public static String stopNoDesign;
	public static String stopNotRunning;
	public static String title;
	public static String start_anyway;
	public static String start_limits;

	static {
		NLS.initializeMessages("org.clusterwright.remote.ui.practice.messages", Messages.class);
	}

	private Messages() {
	}
}
