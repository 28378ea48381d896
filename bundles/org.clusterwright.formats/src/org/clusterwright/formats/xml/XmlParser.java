package org.clusterwright.formats.xml;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterwright.formats.NativeReader;
import org.clusterwright.formats.ReadError;
import org.clusterwright.formats.ReadResult;
import org.clusterwright.model.findings.Lines;

/** Reads XML without losing a character, also where tags are missing or left open. Entities other than XML's own stay as they are written. */
public final class XmlParser implements NativeReader<XmlTree> {
	/** Deeper elements are kept but not understood: trees are walked recursively. */
	private static final int MAX_DEPTH = 60;
	private static final Pattern NAME = Pattern.compile("[\\p{L}_:][\\p{L}\\p{N}_:.-]*+");
	private static final Pattern ATTRIBUTE = Pattern.compile("\\s++(" + NAME.pattern() + ")\\s*+=\\s*+(?:\"([^<\"]*+)\"|'([^<']*+)')");
	private static final Pattern TAG_END = Pattern.compile("\\s*+(/?)>");
	private static final Pattern CLOSE = Pattern.compile("</(" + NAME.pattern() + ")\\s*+>");
	private static final Pattern ENTITY = Pattern.compile("&(?:#([0-9]{1,7})|#x([0-9A-Fa-f]{1,6})|(amp|lt|gt|quot|apos));");

	/** An element that is open. */
	private record Frame(int offset, String name, String open, List<XmlTree.Attribute> attributes, List<XmlTree> body) {
		XmlTree.Element closed(String tag) {
			return new XmlTree.Element(offset, name, open, attributes, body, tag);
		}
	}

	/** One reading of one text. */
	private static final class Reading {
		private final String text;
		private final Lines lines;
		private final Deque<Frame> frames = new ArrayDeque<>();
		private final List<ReadError> errors = new ArrayList<>();
		/** Ends that were looked for in vain: else each beginning would look through the rest of the text. */
		private final Set<String> missing = new HashSet<>();
		private int at;

		Reading(String text) {
			this.text = text;
			this.lines = new Lines(text);
		}

		ReadResult<XmlTree> read() {
			List<XmlTree> file = new ArrayList<>();
			frames.push(new Frame(0, "", "", List.of(), file));
			while (at < text.length()) {
				int start = at;
				if (text.charAt(at) != '<') {
					int next = text.indexOf('<', at);
					at = next < 0 ? text.length() : next;
					add(new XmlTree.Text(start, text.substring(start, at)));
				} else if (text.startsWith("<!--", at)) {
					if (until("-->", 4)) {
						add(new XmlTree.Comment(start, text.substring(start, at)));
					}
				} else if (text.startsWith("<![CDATA[", at)) {
					if (until("]]>", 9)) {
						add(new XmlTree.Text(start, text.substring(start, at)));
					}
				} else if (text.startsWith("<?", at) || text.startsWith("<!", at)) {
					if (until(text.charAt(at + 1) == '?' ? "?>" : ">", 2)) {
						add(new XmlTree.Other(start, text.substring(start, at)));
					}
				} else if (text.startsWith("</", at)) {
					close();
				} else {
					open();
				}
			}
			while (frames.size() > 1) {
				unclosed();
			}
			return new ReadResult<>(file, errors);
		}

		private void add(XmlTree piece) {
			frames.peek().body().add(piece);
		}

		/** Goes behind an end; what has none is kept up to the next tag. */
		private boolean until(String end, int begin) {
			int found = missing.contains(end) ? -1 : text.indexOf(end, at + begin);
			if (found >= 0) {
				at = found + end.length();
				return true;
			}
			missing.add(end);
			stray("this is not closed");
			return false;
		}

		private void stray(String message) {
			int next = text.indexOf('<', at + 1);
			int end = next < 0 ? text.length() : next;
			errors.add(new ReadError(lines.place(at, 1), message));
			add(new XmlTree.Other(at, text.substring(at, end)));
			at = end;
		}

		private void close() {
			Matcher tag = CLOSE.matcher(text).region(at, text.length());
			if (!tag.lookingAt()) {
				stray("this is not a tag");
				return;
			}
			String name = tag.group(1);
			if (frames.stream().noneMatch(f -> f.name().equals(name))) {
				stray("there is no open tag to close here");
				return;
			}
			while (!frames.peek().name().equals(name)) {
				unclosed();
			}
			Frame frame = frames.pop();
			add(frame.closed(tag.group()));
			at = tag.end();
		}

		private void unclosed() {
			Frame frame = frames.pop();
			errors.add(new ReadError(lines.place(frame.offset(), frame.name().length() + 1), "<" + frame.name() + "> is not closed"));
			add(frame.closed(""));
		}

		private void open() {
			Matcher name = NAME.matcher(text).region(at + 1, text.length());
			if (!name.lookingAt()) {
				stray("this is not a tag");
				return;
			}
			int end = name.end();
			List<XmlTree.Attribute> attributes = new ArrayList<>();
			Set<String> names = new HashSet<>();
			Matcher attribute = ATTRIBUTE.matcher(text);
			while (attribute.region(end, text.length()).lookingAt()) {
				int group = attribute.group(2) != null ? 2 : 3;
				if (!names.add(attribute.group(1))) {
					errors.add(new ReadError(lines.place(attribute.start(1), attribute.group(1).length()), "duplicate attribute"));
				}
				attributes.add(new XmlTree.Attribute(attribute.group(1), attribute.start(group), attribute.group(group), value(attribute.group(group))));
				end = attribute.end();
			}
			Matcher tagEnd = TAG_END.matcher(text).region(end, text.length());
			if (!tagEnd.lookingAt() || frames.size() > MAX_DEPTH) {
				stray(frames.size() > MAX_DEPTH ? "this is nested too deeply" : "this tag is not complete");
				return;
			}
			Frame frame = new Frame(at, name.group(), text.substring(at, tagEnd.end()), attributes, new ArrayList<>());
			at = tagEnd.end();
			if (tagEnd.group(1).isEmpty()) {
				frames.push(frame);
			} else {
				add(frame.closed(""));
			}
		}
	}

	@Override
	public ReadResult<XmlTree> read(String text) {
		return new Reading(text).read();
	}

	@Override
	public String print(List<XmlTree> tree) {
		return tree.stream().map(XmlTree::source).collect(Collectors.joining());
	}

	/** An attribute's value: white space is a blank unless it is written as a reference. */
	public static String value(String raw) {
		String blanks = raw.replace("\r\n", " ").replace('\n', ' ').replace('\r', ' ').replace('\t', ' ');
		return blanks.indexOf('&') < 0 ? blanks : ENTITY.matcher(blanks).replaceAll(m -> Matcher.quoteReplacement(character(m)));
	}

	private static String character(java.util.regex.MatchResult entity) {
		if (entity.group(3) != null) {
			return switch (entity.group(3)) {
				case "amp" -> "&";
				case "lt" -> "<";
				case "gt" -> ">";
				case "quot" -> "\"";
				default -> "'";
			};
		}
		int code = entity.group(1) != null ? Integer.parseInt(entity.group(1)) : Integer.parseInt(entity.group(2), 16);
		return Character.isValidCodePoint(code) ? Character.toString(code) : entity.group();
	}
}
