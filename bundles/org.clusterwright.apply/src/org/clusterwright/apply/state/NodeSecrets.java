package org.clusterwright.apply.state;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.status.readers.NodeMask;

/** Tells a mask of the passwords that the nodes have, which need not be in any secrets file. */
public record NodeSecrets(NodeMask mask) {
	/** A shorter value that only its name makes a password is more likely a setting such as "yes". */
	private static final int SHORTEST_GUESS = 6;
	private static final Pattern PAIR = Pattern.compile("<nvpair (?:[^>\"]++|\"[^\"]*+\")*+");
	private static final Pattern NAME = Pattern.compile(" name=\"([^\"]*)");
	private static final Pattern VALUE = Pattern.compile(" value=\"([^\"]*)");

	private record Pair(String name, String value) {
	}

	/** A node's file, with the text that the design has for it if that has placeholders. */
	private record Found(String path, String text, String template) {
	}

	/** @param design says where the secrets are whose names do not give them away */
	public void learn(Design design, List<SurveyedNode> nodes) {
		// Most are the same on all nodes, and are read once.
		Set<Found> files = new HashSet<>();
		Set<String> cibs = new HashSet<>();
		Set<String> designedCibs = new HashSet<>();
		String cibPath = design.software().hasCib() ? design.cluster().stack().configuration().path() : "";
		for (SurveyedNode node : nodes) {
			Map<String, String> templates = new HashMap<>();
			design.files(node.name()).stream().filter(file -> file.content().text().contains(Secrets.MARK))
					.forEach(file -> templates.put(file.pathOnNode(), file.content().text()));
			designedCibs.add(templates.getOrDefault(cibPath, ""));
			Stream.of("cib", "stored-cib").forEach(heading -> node.answer(heading).ifKnown().ifPresent(cibs::add));
			for (String path : node.paths().stream().filter(path -> !path.equals(cibPath)).toList()) {
				// After an interrupted rotation, only the version in effect has the old value.
				Stream.of(node.file(path), node.activeFile(path)).flatMap(Optional::stream)
						.forEach(text -> files.add(new Found(path, text, templates.getOrDefault(path, ""))));
			}
		}
		files.forEach(this::learnByPlace);
		files.forEach(this::learnByName);
		List<Pair> designed = pairs(designedCibs).filter(pair -> pair.value().contains(Secrets.MARK)).toList();
		pairs(cibs).forEach(pair -> learn(pair, designed));
	}

	/** @param template the design's text of that file */
	public void learn(String path, String text, String template) {
		Found file = new Found(path, text, template);
		learnByPlace(file);
		learnByName(file);
	}

	private static Stream<Pair> pairs(Set<String> cibs) {
		return cibs.stream().flatMap(cib -> PAIR.matcher(cib).results()).map(MatchResult::group).distinct()
				.map(tag -> new Pair(attribute(NAME, tag), attribute(VALUE, tag))).distinct();
	}

	private static String attribute(Pattern attribute, String tag) {
		Matcher found = attribute.matcher(tag);
		return found.find() ? XmlParser.value(found.group(1)) : "";
	}

	private void learn(Pair pair, List<Pair> designed) {
		if (Secrets.isPassword(pair.name(), pair.value())) {
			mask.add(pair.value());
		} else {
			PasswordFinder.inValue(pair.name(), pair.value())
					.forEach(part -> mask.add(pair.value().substring(part.start(), part.end())));
		}
		designed.stream().filter(other -> other.name().equals(pair.name()))
				.forEach(other -> CibSecrets.valuesIn(other.value(), pair.value()).values().forEach(mask::add));
	}

	private void learnByPlace(Found file) {
		Set<String> designed = file.template().lines().collect(Collectors.toSet());
		for (String pattern : designed.stream().filter(line -> line.contains(Secrets.MARK)).toList()) {
			file.text().lines().filter(line -> !designed.contains(line)).forEach(
					line -> CibSecrets.valuesIn(pattern.strip(), line.strip()).values().forEach(this::addWritten));
		}
	}

	private void learnByName(Found file) {
		// What follows "password" in a comment is usually just the next word.
		String settings = file.text().lines()
				.filter(line -> !line.stripLeading().startsWith("#") && Secrets.mayNamePassword(line))
				.collect(Collectors.joining("\n"));
		PasswordFinder.inFile(file.path(), settings).stream().map(part -> settings.substring(part.start(), part.end()))
				.filter(value -> value.length() >= SHORTEST_GUESS && !value.startsWith("/")).forEach(this::addWritten);
	}

	/** A program may quote the file's line, or the value that it has read from it. */
	private void addWritten(String value) {
		readings(value).forEach(mask::add);
	}

	/** What a value in a file may stand for, in one syntax or another. */
	public static List<String> readings(String written) {
		return List.of(written, written.replaceAll("\\\\(.)", "$1"), XmlParser.value(written));
	}
}
