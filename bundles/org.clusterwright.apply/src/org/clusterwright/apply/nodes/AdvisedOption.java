package org.clusterwright.apply.nodes;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An option that gets the user past a refusal. Like a command, it travels inside its message. */
public enum AdvisedOption {
	WITHOUT("--without"), BREAK_LOCK("--break-lock"), LEAVE_FILES("--leave-files"), SKIP("--skip");

	private final String flag;
	private final Pattern written;

	AdvisedOption(String flag) {
		this.flag = flag;
		written = Pattern.compile("(?<= )" + flag + " ('[^']*'|\\S*\\w)");
	}

	public String with(String value) {
		return flag + " " + value;
	}

	/** Without the quotes that the shell needs. */
	public List<String> valuesIn(String message) {
		return written.matcher(message).results().map(found -> found.group(1).replace("'", "")).toList();
	}

	public boolean isIn(String message) {
		return written.matcher(message).find();
	}

	/** @param text what to show in place of the option, given its value */
	public String replaced(String message, UnaryOperator<String> text) {
		return written.matcher(message).replaceAll(found -> Matcher.quoteReplacement(text.apply(found.group(1))));
	}
}
