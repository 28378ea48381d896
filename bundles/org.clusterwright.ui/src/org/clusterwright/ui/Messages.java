package org.clusterwright.ui;

import org.eclipse.osgi.util.NLS;

/** The texts of this bundle. */
public final class Messages extends NLS {
	public static String affected_ask;
	public static String affected_cancel;
	public static String affected_change;
	public static String affected_down;
	public static String affected_smaller;
	public static String affected_title;
	public static String affected_up;

	public static String assist_nothing;

	public static String badge_draft;
	public static String badge_edited;
	public static String badge_export;
	public static String badge_made;
	public static String badge_unexpected;

	public static String command_failed;

	public static String comment_cannot;
	public static String comment_none;

	public static String compare_choose;
	public static String compare_design;
	public static String compare_designSide;
	public static String compare_differ;
	public static String compare_exportTitle;
	public static String compare_fileDialog;
	public static String compare_fileTitle;
	public static String compare_folderCluster;
	public static String compare_folderDialog;
	public static String compare_folderDiffer;
	public static String compare_folderMessage;
	public static String compare_folderNode;
	public static String compare_folderTitle;
	public static String compare_folderUnreadable;
	public static String compare_nodesExpected;
	public static String compare_nodesTitle;
	public static String compare_nodesTitleOdd;
	public static String compare_nodesUnexpected;
	public static String compare_noExport;
	public static String compare_noFile;
	public static String compare_nothing;
	public static String compare_onlyHere;
	public static String compare_same;
	public static String compare_window;

	public static String design_closed;
	public static String design_none;
	public static String design_watching;

	public static String diagram_constraints;
	public static String diagram_copy;
	public static String diagram_copyPng;
	public static String diagram_copySvg;
	public static String diagram_copyText;
	public static String diagram_dark;
	public static String diagram_drawing;
	public static String diagram_export;
	public static String diagram_exportBrowse;
	public static String diagram_exportDo;
	public static String diagram_exportFile;
	public static String diagram_exportFolder;
	public static String diagram_exportFormat;
	public static String diagram_exportGround;
	public static String diagram_exportMenu;
	public static String diagram_designMenu;
	public static String diagram_add;
	public static String diagram_addMenu;
	public static String diagram_editBox;
	public static String diagram_renameBox;
	public static String diagram_removeBox;
	public static String diagram_notDrawn;
	public static String diagram_exportMessage;
	public static String diagram_exportNoFolder;
	public static String diagram_exportReplace;
	public static String diagram_exportTitle;
	public static String diagram_exportWhere;
	public static String diagram_figureSyntaxErrors;
	public static String diagram_filtered;
	public static String diagram_fit;
	public static String diagram_full;
	public static String diagram_legend;
	public static String diagram_light;
	public static String diagram_live;
	public static String diagram_network;
	public static String diagram_noPrinter;
	public static String diagram_noResources;
	public static String diagram_nothing;
	public static String diagram_notPrinted;
	public static String diagram_notWritten;
	public static String diagram_open;
	public static String diagram_page;
	public static String diagram_png;
	public static String diagram_print;
	public static String diagram_printTitle;
	public static String diagram_show;
	public static String diagram_showGuests;
	public static String diagram_showNodes;
	public static String diagram_showNotes;
	public static String diagram_showParts;
	public static String diagram_showPower;
	public static String diagram_showSelect;
	public static String diagram_showSystem;
	public static String diagram_showTitle;
	public static String diagram_sizes;
	public static String diagram_storage;
	public static String diagram_svg;
	public static String diagram_text;
	public static String diagram_unreadable;
	public static String diagram_view;
	public static String diagram_whatIfMenu;
	public static String diagram_writing;
	public static String diagram_zoomIn;
	public static String diagram_zoomOut;

	public static String discard_ask;
	public static String discard_no;
	public static String discard_title;
	public static String discard_yes;

	public static String drafts_apply;
	public static String drafts_cancel;
	public static String drafts_discard;
	public static String drafts_kept;
	public static String drafts_one;
	public static String drafts_several;
	public static String drafts_title;
	public static String drafts_what;

	public static String editor_source;

	public static String export_andDelete;
	public static String export_comparing;
	public static String export_deletes;
	public static String export_directory;
	public static String export_enterMacs;
	public static String export_format;
	public static String export_formatDirectory;
	public static String export_formatRpm;
	public static String export_formatTar;
	public static String export_keep;
	public static String export_lowerVersion;
	public static String export_node;
	public static String export_nodeIncomplete;
	public static String export_nodes;
	public static String export_noDesign;
	public static String export_noNodes;
	public static String export_packages;
	public static String export_packagesHint;
	public static String export_packagesTip;
	public static String export_packingByHand;
	public static String export_packingCollect;
	public static String export_packingComplete;
	public static String export_packingDescription;
	public static String export_packingReading;
	public static String export_packingTitle;
	public static String export_passphrase;
	public static String export_passphraseAgain;
	public static String export_passphraseEmpty;
	public static String export_passphrasesDiffer;
	public static String export_raise;
	public static String export_sameVersion;
	public static String export_secretsAsWritten;
	public static String export_secretsDescription;
	public static String export_secretsFileHint;
	public static String export_secretsMissing;
	public static String export_secretsNone;
	public static String export_secretsOut;
	public static String export_secretsOutNote;
	public static String export_secretsSeal;
	public static String export_secretsSealNote;
	public static String export_secretsTitle;
	public static String export_showProblem;
	public static String export_signKey;
	public static String export_signKeyHint;
	public static String export_signKeyTip;
	public static String export_signPassphrase;
	public static String export_someNodes;
	public static String export_targetDescription;
	public static String export_title;
	public static String export_titleOf;
	public static String export_window;
	public static String export_writing;

	public static String exported_copy;
	public static String exported_kib;
	public static String exported_message;
	public static String exported_name;
	public static String exported_next;
	public static String exported_nextSealed;
	public static String exported_open;
	public static String exported_placeholders;
	public static String exported_size;
	@Deprecated
	public static String exported_sum;
	public static String exported_title;
	public static String exported_unsaved;

	public static String fix_all;
	public static String fix_gone;
	public static String fix_looking;
	public static String fix_mend;
	public static String fix_mendWhy;
	public static String fix_none;
	public static String fix_removes;
	public static String fix_stale;

	public static String generate_browse;
	public static String generate_cancel;
	public static String generate_comparing;
	public static String generate_directory;
	public static String generate_edited;
	public static String generate_errors;
	public static String generate_failed;
	public static String generate_keep;
	public static String generate_message;
	public static String generate_missing;
	public static String generate_more;
	public static String generate_noParent;
	public static String generate_noProject;
	public static String generate_noSecrets;
	public static String generate_notAbsolute;
	public static String generate_notChecked;
	public static String generate_notDirectory;
	public static String generate_ok;
	public static String generate_removed;
	public static String generate_replace;
	public static String generate_secrets;
	public static String generate_secretsNote;
	public static String generate_title;
	public static String generate_window;
	public static String generate_writing;
	public static String generate_written;

	public static String generated_changed;
	public static String generated_comparing;
	public static String generated_crm;
	public static String generated_crmTip;
	public static String generated_edited;
	public static String generated_errors;
	public static String generated_filter;
	public static String generated_filterTip;
	public static String generated_find;
	public static String generated_follow;
	public static String generated_findClose;
	public static String generated_findHint;
	public static String generated_findNext;
	public static String generated_findPrevious;
	public static String generated_found;
	public static String generated_foundAt;
	public static String generated_foundNone;
	public static String generated_fromSelection;
	public static String generated_madeLine;
	public static String generated_madeLines;
	public static String generated_new;
	public static String generated_noMatch;
	public static String generated_oldFiles;
	public static String generated_oldUnreadable;
	public static String generated_open;
	public static String generated_patch;
	public static String generated_reading;
	public static String generated_same;
	public static String generated_selected;
	public static String generated_step;
	public static String generated_title;
	public static String generated_titleNone;
	public static String generated_titlePatch;
	public static String generated_tracing;
	public static String generated_unexpected;
	public static String generated_unreadable;
	public static String generated_unreadableDesign;
	public static String generated_whyInputs;
	public static String generated_whyNoLines;
	public static String generated_whyNothing;
	public static String generated_widen;
	public static String generated_wrap;

	public static String guide_progress;
	public static String guide_tick;

	public static String help_back;
	public static String help_contents;
	public static String help_forward;
	public static String help_found;
	public static String help_nothingFound;
	public static String help_reading;
	public static String help_search;
	public static String help_searchTip;
	public static String help_title;

	public static String legend_address;
	public static String legend_backing;
	public static String legend_bond;
	public static String legend_cable;
	public static String legend_clone;
	public static String legend_colocation;
	public static String legend_disk;
	public static String legend_drbd;
	public static String legend_elsewhere;
	public static String legend_error;
	public static String legend_fence;
	public static String legend_fileSystem;
	public static String legend_floating;
	public static String legend_free;
	public static String legend_group;
	public static String legend_guest;
	public static String legend_location;
	public static String legend_lvm;
	public static String legend_mandatory;
	public static String legend_network;
	public static String legend_optional;
	public static String legend_order;
	public static String legend_partition;
	public static String legend_power;
	public static String legend_powerLine;
	public static String legend_promotable;
	public static String legend_repeated;
	public static String legend_replication;
	public static String legend_resource;
	public static String legend_separation;
	public static String legend_singlePoint;
	public static String legend_standby;
	public static String legend_switch;
	public static String legend_warning;

	public static String manual_message;
	public static String manual_open;
	public static String manual_runbook;
	public static String manual_saved;
	public static String manual_testPlan;

	public static String merge_base;
	public static String merge_mine;
	public static String merge_ok;
	public static String merge_theirs;
	public static String merge_title;

	public static String migrate_apply;
	public static String migrate_changed;
	public static String migrate_copy;
	public static String migrate_hint;
	public static String migrate_noDesign;
	public static String migrate_stack;
	public static String migrate_title;
	public static String migrate_working;

	public static String native_afterwards;
	public static String native_alone;
	public static String native_also;
	public static String native_apply;
	public static String native_applyTip;
	public static String native_changedMeanwhile;
	public static String native_closed;
	public static String native_discard;
	public static String native_discardTip;
	public static String native_edited;
	public static String native_editedOld;
	public static String native_fileChanged;
	public static String native_fileGone;
	public static String native_fileNew;
	public static String native_hint;
	public static String native_hintSettings;
	public static String native_hintValues;
	public static String native_keepRaw;
	public static String native_ok;
	public static String native_place;
	public static String native_placeDesign;
	public static String native_proposal;
	public static String native_proposalTitle;
	public static String native_proposalWindow;
	public static String native_raw;
	public static String native_refusedJust;
	public static String native_refusedTitle;
	public static String native_respell;
	public static String native_respelled;
	public static String native_step;
	public static String native_warnings;
	public static String native_widen;
	public static String native_wider;
	public static String native_working;

	public static String outline_collapseAll;
	public static String outline_filter;
	public static String outline_hideParameters;
	public static String outline_sort;

	public static String outside_apart;
	public static String outside_cancel;
	public static String outside_compare;
	public static String outside_conflict;
	public static String outside_later;
	public static String outside_merge;
	public static String outside_merged;
	public static String outside_overwrite;
	public static String outside_theirs;
	public static String outside_title;
	public static String outside_unreadable;
	public static String outside_what;

	public static String passwords_control;
	public static String passwords_enter;
	public static String passwords_entered;
	public static String passwords_message;
	public static String passwords_show;
	public static String passwords_title;

	public static String problems_checking;
	public static String problems_unreadable;

	public static String quickOutline_help;

	public static String references_of;
	public static String references_one;
	public static String references_several;

	public static String refusal_show;

	public static String rename_button;
	public static String rename_device;
	public static String rename_duplicate;
	public static String rename_failed;
	public static String rename_inComment;
	public static String rename_inText;
	public static String rename_invalid;
	public static String rename_kind;
	public static String rename_line;
	public static String rename_mentions;
	public static String rename_message;
	public static String rename_name;
	public static String rename_onePlace;
	public static String rename_pattern;
	public static String rename_places;
	public static String rename_sameWord;
	public static String rename_text;
	public static String rename_title;
	public static String rename_window;

	public static String rows_button;
	public static String rows_message;
	public static String rows_tip;
	public static String rows_title;
	public static String rows_window;

	public static String save_failed;
	public static String save_formatting;

	public static String saveAs_exists;
	public static String saveAs_file;
	public static String saveAs_folder;
	public static String saveAs_message;
	public static String saveAs_open;
	public static String saveAs_replace;
	public static String saveAs_save;
	public static String saveAs_title;

	public static String session_asking;
	public static String session_checking;
	public static String session_colouring;
	public static String session_folding;
	public static String session_marking;
	public static String session_outlining;

	public static String source_noDefinition;
	public static String source_noSymbol;
	public static String source_openDefinition;

	public static String tour_back;
	public static String tour_done;
	public static String tour_next;

	public static String unopened_advice;
	public static String unopened_again;
	public static String unopened_longLine;
	public static String unopened_tooLarge;

	public static String unsaved_back;
	public static String unsaved_forget;
	public static String unsaved_gone;
	public static String unsaved_goneTitle;
	public static String unsaved_keeping;
	public static String unsaved_title;
	public static String unsaved_write;

	public static String welcome_again;
	public static String welcome_close;
	public static String welcome_connect;
	public static String welcome_connectText;
	public static String welcome_examples;
	public static String welcome_examplesText;
	public static String welcome_exampleFacts;
	public static String welcome_current;
	public static String welcome_legacy;
	public static String welcome_import;
	public static String welcome_importText;
	@Deprecated
	public static String welcome_learn;
	public static String welcome_newDesign;
	public static String welcome_newDesignText;
	public static String welcome_openFile;
	public static String welcome_practice;
	public static String welcome_practiceText;
	public static String welcome_recent;
	@Deprecated
	public static String welcome_sheetServers;
	@Deprecated
	public static String welcome_sheetStages;
	@Deprecated
	public static String welcome_start;
	@Deprecated
	public static String welcome_steps;
	public static String welcome_subtitle;
	public static String welcome_tab;
	public static String welcome_title;
	public static String welcome_tour;
	public static String welcome_tourText;
	public static String welcome_whatIf;
	public static String welcome_whatIfText;

	public static String whatIf_assumed;
	public static String whatIf_banner;
	public static String whatIf_canceled;
	public static String whatIf_choose;
	public static String whatIf_cold;
	public static String whatIf_coldTip;
	public static String whatIf_failure;
	public static String whatIf_gaps;
	public static String whatIf_noNodes;
	public static String whatIf_noPairs;
	public static String whatIf_oldStack;
	public static String whatIf_open;
	public static String whatIf_pairs;
	public static String whatIf_pairsProgress;
	public static String whatIf_pairsTip;
	public static String whatIf_practice;
	public static String whatIf_practiceToday;
	public static String whatIf_prediction;
	public static String whatIf_replay;
	public static String whatIf_replayTip;
	public static String whatIf_restore;
	public static String whatIf_restoreTip;
	public static String whatIf_source;
	public static String whatIf_title;
	public static String whatIf_unknown;
	public static String whatIf_unreadable;
	public static String whatIf_working;

	static {
		initializeMessages("org.clusterwright.ui.messages", Messages.class);
	}

	private Messages() {
	}
}
