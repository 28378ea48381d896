package org.clusterwright.model.secrets;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Secrets;

/**
 * The secrets of a service's {@code check-command}. Each lies in a private file on the nodes, so that whoever moves a
 * service needs no secrets file, and reaches the command in its environment.
 */
public final class CheckCommand {
	public static final String KEY = "check-command";
	private static final String DIRECTORY = "/etc/clusterwright-checks/";
	private static final String VARIABLE = "CLUSTERWRIGHT_CHECK_SECRET_";
	private static final Pattern PROGRAM = Pattern.compile("\\s*+([\\w./+-]++)(?=\\s|$)");
	private static final Pattern WRITTEN = Pattern
			.compile("(?s)(\\b" + KEY + "\"?\\s++)(?:'''(.*?)'''|\"((?:[^\"\\\\]++|\\\\.)*+)\")");

	private CheckCommand() {
	}

	/** Where the nodes keep a secret. */
	public static String file(String secret) {
		return DIRECTORY + secret;
	}

	/** The secrets of all such commands, each with the first place that names it. */
	public static Map<String, Origin> secretsOf(EffectiveCluster cluster) {
		Map<String, Origin> secrets = new LinkedHashMap<>();
		cluster.services().all().forEach(service -> service.parameter(KEY).ifPresent(parameter -> Secrets
				.namesIn(StandIns.asWritten(parameter.value().value()))
				.forEach(name -> secrets.putIfAbsent(name, parameter.value().origin()))));
		return secrets;
	}

	/** Only the program's name. Any argument may be a password, and no list of options knows every program. */
	public static String shown(String command) {
		Matcher program = PROGRAM.matcher(command);
		if (!program.lookingAt()) {
			return Secrets.PLACEHOLDER.matcher(command).matches() ? command : "\u2026";
		}
		return program.group(1) + (command.substring(program.end()).isBlank() ? "" : " \u2026");
	}

	/** A design's text with each command as it is {@link #shown}. The lines keep their numbers. */
	public static String hiddenIn(String design) {
		return WRITTEN.matcher(design).replaceAll(found -> Matcher.quoteReplacement(found.group(1) + '"'
				+ shown(found.group(found.group(2) == null ? 3 : 2)) + '"'
				+ design.substring(found.end(1), found.end()).replaceAll("[^\n]", "")));
	}

	/**
	 * The command for a node's shell, with variables in place of its placeholders. No value becomes code, unless the
	 * whole command is a secret.
	 *
	 * @param missing the exit code if the node lacks a secret
	 */
	public static String script(String command, int missing) {
		List<String> names = new ArrayList<>(Secrets.namesIn(command));
		StringBuilder script = new StringBuilder();
		for (int i = 0; i < names.size(); i++) {
			script.append("%1$s=$(cat %2$s) || exit %3$d\nexport %1$s\n".formatted(VARIABLE + (i + 1),
					file(names.get(i)), missing));
		}
		Matcher placeholder = Secrets.PLACEHOLDER.matcher(command);
		script.append(placeholder.matches() ? "eval " : "");
		char quote = ' ';
		for (int at = 0; at < command.length(); at++) {
			char next = command.charAt(at);
			if (next == '@' && placeholder.region(at, command.length()).lookingAt()) {
				String value = "${" + VARIABLE + (names.indexOf(placeholder.group(1)) + 1) + "}";
				script.append(quote == '"' ? value : quote == '\'' ? "'\"" + value + "\"'" : '"' + value + '"');
				at = placeholder.end() - 1;
				continue;
			}
			script.append(next);
			if (next == '\\' && quote != '\'' && at + 1 < command.length()) {
				script.append(command.charAt(++at));
			} else if (next == quote) {
				quote = ' ';
			} else if (quote == ' ' && (next == '"' || next == '\'')) {
				quote = next;
			}
		}
		return script.toString();
	}
}
