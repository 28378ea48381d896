package org.clusterwright.remote.ui.terminal;

import org.eclipse.osgi.util.NLS;

/** The texts of this package. */
public final class Messages extends NLS {
	public static String accept_ask;
	public static String accept_do;
	public static String accept_title;
	public static String close_ask;
	public static String close_askOne;
	public static String close_do;
	public static String close_line;
	public static String close_more;
	public static String close_shell;
	public static String close_title;
	public static String drop_ask;
	public static String drop_title;
	public static String empty_layouts;
	public static String empty_nodes;
	public static String empty_none;
	public static String find_close;
	public static String find_closeTip;
	public static String find_count;
	public static String find_down;
	public static String find_downTip;
	public static String find_many;
	public static String find_message;
	public static String find_none;
	public static String find_up;
	public static String find_upTip;
	public static String layout_bonds;
	public static String layout_bondsTab;
	public static String layout_delete;
	public static String layout_deleteAsk;
	public static String layout_deleteNone;
	public static String layout_logs;
	public static String layout_logsTab;
	public static String layout_name;
	public static String layout_save;
	public static String layout_shells;
	public static String layout_shellsTab;
	public static String layout_syslog;
	public static String link_ask;
	public static String link_copy;
	public static String link_open;
	public static String link_other;
	public static String link_title;
	public static String log_failed;
	public static String log_title;
	public static String pane_close;
	public static String pane_logged;
	public static String pane_lost;
	public static String pane_together;
	public static String password_ask;
	public static String password_none;
	public static String password_other;
	public static String password_saved;
	public static String password_send;
	public static String password_title;
	public static String paste_ask;
	public static String paste_do;
	public static String paste_title;
	public static String state_again;
	public static String state_connect;
	public static String state_connecting;
	public static String state_ended;
	public static String state_endedBadly;
	public static String state_failed;
	public static String state_idle;
	public static String state_killed;
	public static String state_lost;
	public static String state_now;
	public static String state_renew;
	public static String state_retry;
	public static String state_silent;
	public static String tab_rename;
	public static String tab_runbook;
	public static String window_back;
	public static String window_whole;

	static {
		NLS.initializeMessages("org.clusterwright.remote.ui.terminal.messages", Messages.class);
	}

	private Messages() {
	}
}
