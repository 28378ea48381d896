package org.clusterwright.core.document;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Explanation;
import org.clusterwright.model.findings.Explanations;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.remote.local.LocalFiles;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

/** The problems of designs in SARIF 2.1.0, which code scanning services and editors read. */
public final class SarifLog {
	private static final String SCHEMA = "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/"
			+ "sarif-schema-2.1.0.json";
	private static final String PLAIN_IN_URI = "[A-Za-z0-9._~/-]";

	private final Path directory;
	private final Path root;
	private final List<Code> codes = new ArrayList<>();
	private final JsonArray artifacts = new JsonArray();
	private final JsonArray results = new JsonArray();

	/**
	 * Code scanning resolves paths from the top of the repository, wherever the command ran.
	 *
	 * @param directory the absolute path that relative file names start from
	 */
	public SarifLog(Path directory) {
		this.directory = directory;
		Path top = directory;
		while (top != null && !Files.exists(top.resolve(".git"))) {
			top = top.getParent();
		}
		root = top == null ? directory : top;
	}

	/**
	 * @param file as the user named it; {@code -} is standard input
	 * @param text its content, to which the places refer
	 */
	public void add(String file, String text, List<Finding> findings) {
		JsonObject location = location(file);
		JsonObject artifact = object("location", location);
		if (artifacts.contains(artifact)) {
			// One file under two names.
			return;
		}
		artifacts.add(artifact);
		Lines lines = new Lines(text);
		for (Finding finding : findings) {
			if (!codes.contains(finding.code())) {
				codes.add(finding.code());
			}
			JsonObject place = object("artifactLocation", location);
			place.add("region", region(finding.place(), lines));
			JsonObject result = new JsonObject();
			result.addProperty("ruleId", finding.code().id());
			result.addProperty("ruleIndex", codes.indexOf(finding.code()));
			result.addProperty("level", level(finding.severity()));
			result.add("message", message(finding.message()));
			result.add("locations", array(List.of(object("physicalLocation", place))));
			results.add(result);
		}
	}

	/** @param failures why some files could not be checked */
	public String json(String version, List<String> failures) {
		JsonObject driver = new JsonObject();
		driver.addProperty("name", "Clusterwright");
		driver.addProperty("version", version);
		driver.add("rules", array(codes.stream().map(SarifLog::rule).toList()));
		JsonObject invocation = new JsonObject();
		invocation.addProperty("executionSuccessful", failures.isEmpty());
		invocation.add("toolExecutionNotifications", array(failures.stream().map(SarifLog::notification).toList()));
		JsonObject run = object("tool", object("driver", driver));
		run.add("invocations", array(List.of(invocation)));
		run.addProperty("columnKind", "utf16CodeUnits");
		run.add("artifacts", artifacts);
		run.add("results", results);
		JsonObject log = new JsonObject();
		log.addProperty("$schema", SCHEMA);
		log.addProperty("version", "2.1.0");
		log.add("runs", array(List.of(run)));
		return new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create().toJson(log);
	}

	private JsonObject location(String file) {
		JsonObject location = new JsonObject();
		if (file.equals("-") || file.startsWith("ssh://")) {
			location.addProperty("uri", file);
			return location;
		}
		Path path = real(directory.resolve(file));
		if (path.startsWith(real(root))) {
			location.addProperty("uri", encoded(real(root).relativize(path)));
			location.addProperty("uriBaseId", "%SRCROOT%");
		} else {
			location.addProperty("uri", path.getRoot().toUri() + encoded(path.getRoot().relativize(path)));
		}
		return location;
	}

	/** Follows links, since the lines are those of their target. */
	private static Path real(Path path) {
		try {
			return path.toRealPath();
		} catch (IOException e) {
			return path.normalize();
		}
	}

	private static String encoded(Path path) {
		StringBuilder uri = new StringBuilder();
		for (byte one : LocalFiles.withSlashes(path).getBytes(StandardCharsets.UTF_8)) {
			String character = String.valueOf((char) (one & 0xff));
			uri.append(character.matches(PLAIN_IN_URI) ? character
					: "%" + HexFormat.of().withUpperCase().toHexDigits(one));
		}
		return uri.toString();
	}

	private static JsonObject region(Place start, Lines lines) {
		Place end = start.length() == 0 ? start : lines.place(start.offset() + start.length(), 0);
		JsonObject region = new JsonObject();
		region.addProperty("startLine", start.line());
		region.addProperty("startColumn", start.column());
		region.addProperty("endLine", end.line());
		region.addProperty("endColumn", end.column());
		return region;
	}

	private static JsonObject rule(Code code) {
		Explanation explanation = Explanations.of(code);
		JsonObject rule = new JsonObject();
		rule.addProperty("id", code.id());
		rule.add("shortDescription", message(explanation.meaning()));
		rule.add("fullDescription", message(explanation.meaning() + " " + explanation.reason()));
		rule.add("help", message(String.join("\n\n", explanation.meaning(), explanation.reason(), explanation.cure())));
		JsonObject configuration = new JsonObject();
		configuration.addProperty("level", level(code.severity()));
		rule.add("defaultConfiguration", configuration);
		return rule;
	}

	private static JsonObject notification(String failure) {
		JsonObject notification = object("message", message(failure));
		notification.addProperty("level", "error");
		return notification;
	}

	private static String level(Severity severity) {
		return severity == Severity.INFO ? "note" : severity.label();
	}

	/** Braces would be placeholders (section 3.11.5 of the standard), and [text](target) a link (3.11.6). */
	private static JsonObject message(String text) {
		String plain = text.contains("](") ? text.replaceAll("[\\\\\\[\\]]", "\\\\$0") : text;
		JsonObject message = new JsonObject();
		message.addProperty("text", plain.replace("{", "{{").replace("}", "}}"));
		return message;
	}

	private static JsonObject object(String name, JsonElement value) {
		JsonObject object = new JsonObject();
		object.add(name, value);
		return object;
	}

	private static JsonArray array(List<JsonObject> elements) {
		JsonArray array = new JsonArray();
		elements.forEach(array::add);
		return array;
	}
}
