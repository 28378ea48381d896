package org.clusterwright.ui.imports;

import org.eclipse.osgi.util.NLS;

/** The texts of the import wizard. */
public final class Messages extends NLS {
	public static String assign_invalid;
	public static String assign_message;
	public static String assign_title;
	public static String cancelled;
	public static String column_design;
	public static String column_difference;
	public static String column_file;
	public static String column_found;
	public static String column_line;
	public static String column_lines;
	public static String column_node;
	public static String column_problem;
	public static String column_source;
	public static String column_sources;
	public static String differences_all;
	public static String differences_also;
	public static String differences_byHand;
	public static String differences_comparing;
	public static String differences_description;
	public static String differences_equal;
	public static String differences_errors;
	public static String differences_foreign;
	public static String differences_none;
	public static String differences_notCompared;
	public static String differences_nothingTaken;
	public static String differences_set;
	public static String differences_stale;
	public static String differences_title;
	public static String differences_unassigned;
	public static String differences_unset;
	public static String differences_values;
	public static String failed;
	public static String files_attention;
	public static String files_clean;
	public static String files_description;
	public static String files_empty;
	public static String files_note;
	public static String files_skipped;
	public static String files_title;
	public static String more;
	public static String review_description;
	public static String review_design;
	public static String review_from;
	public static String review_noSetting;
	public static String review_noSource;
	public static String review_original;
	public static String review_title;
	public static String save_browse;
	public static String save_description;
	public static String save_design;
	public static String save_exists;
	public static String save_extension;
	public static String save_failed;
	public static String save_findings;
	public static String save_masked;
	public static String save_noFolder;
	public static String save_notAbsolute;
	public static String save_notOpened;
	public static String save_passwords;
	public static String save_secrets;
	public static String save_sound;
	public static String save_title;
	public static String sources_add;
	public static String sources_assign;
	public static String sources_count;
	public static String sources_description;
	public static String sources_empty;
	public static String sources_files;
	public static String sources_folder;
	public static String sources_hint;
	public static String sources_importing;
	public static String sources_legacy;
	public static String sources_location;
	public static String sources_merge;
	public static String sources_new;
	public static String sources_noNode;
	public static String sources_nothingToPaste;
	public static String sources_paste;
	public static String sources_pasted;
	public static String sources_reading;
	public static String sources_refused;
	public static String sources_remove;
	public static String sources_detect;
	public static String sources_guessed;
	public static String sources_chosen;
	public static String sources_stack;
	public static String sources_summary;
	public static String sources_title;
	public static String sources_unreadable;
	public static String window;
	public static String sources_clean;
	public static String sources_incomplete;
	public static String sources_errors;

	static {
		initializeMessages("org.clusterwright.ui.imports.messages", Messages.class);
	}

	private Messages() {
	}
}
