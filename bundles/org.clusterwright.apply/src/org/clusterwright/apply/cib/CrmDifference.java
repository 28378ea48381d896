package org.clusterwright.apply.cib;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.core.editing.crm.CrmTag;

/** Differences of the CIB in crmsh's words. They are made of the start tags, in which passwords are hidden. */
public final class CrmDifference {
	private CrmDifference() {
	}

	/** In the form of a unified diff: each statement that changes, with only the clauses that do. */
	public static String text(List<CibDifference> differences) {
		Map<String, List<CibDifference>> owners = new LinkedHashMap<>();
		differences.forEach(one -> owners.computeIfAbsent(one.owner(), _ -> new ArrayList<>()).add(one));
		StringBuilder text = new StringBuilder(owners.isEmpty() ? "" : CibDifference.HEADING);
		owners.forEach((owner, own) -> statement(owner, own, text));
		return text.toString();
	}

	private static void statement(String owner, List<CibDifference> differences, StringBuilder text) {
		String tag = owner.split(" ")[0];
		String name = CrmTag.keyword(tag) + owner.substring(tag.length());
		List<CibDifference> head = differences.stream().filter(one -> isInHead(tag, one.before() + one.after()))
				.toList();
		if (head.isEmpty()) {
			text.append(' ').append(name).append('\n');
		}
		line("-", head(name, head.stream().map(CibDifference::before).toList()), text);
		line("+", head(name, head.stream().map(CibDifference::after).toList()), text);
		for (CibDifference one : differences) {
			if (!head.contains(one)) {
				line("-    " + one.clause(), words(one.before()), text);
				line("+    " + one.clause(), words(one.after()), text);
			}
		}
	}

	private static boolean isInHead(String tag, String shown) {
		return shown.startsWith("<" + tag + " ")
				|| tag.matches("group|clone|master") && shown.startsWith(CibDifference.MEMBERS);
	}

	private static String head(String name, List<String> parts) {
		String head = "";
		String members = "";
		for (String part : parts) {
			if (part.startsWith(CibDifference.MEMBERS)) {
				members = " " + part.substring(CibDifference.MEMBERS.length()).replace(",", "");
			} else {
				head += words(part);
			}
		}
		return (head.isEmpty() && !members.isEmpty() ? name : head) + members;
	}

	private static String words(String shown) {
		return shown.startsWith("<") ? CrmTag.of(shown) : shown;
	}

	private static void line(String start, String words, StringBuilder text) {
		if (!words.isEmpty()) {
			text.append(start).append(words).append('\n');
		}
	}

	/** The words before a name and its value, such as "meta ". A start tag does not tell them. */
	static String clause(CibElement element) {
		if (!element.tag().equals("nvpair")) {
			return "";
		}
		String set = CrmTag.keyword(element.parent().tag()) + " ";
		CibElement holder = element.parent().parent();
		return switch (holder.tag()) {
			case "crm_config", "rsc_defaults", "op_defaults" -> "";
			case "op" -> "op " + holder.get("name") + " interval=" + holder.get("interval") + " op_" + set;
			default -> holder.isResource() || holder.tag().equals("template") ? set
					: set.replace("params", "attributes");
		};
	}
}
