package org.clusterwright.model.findings;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.text.MessageFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.MissingResourceException;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;

import org.clusterwright.model.text.DataLines;

/** The messages of the findings, from {@code messages.properties} beside this class, keyed by code. */
public final class FindingTexts {
	/** A run needs few of them, so each line is parsed when it is first asked for. */
	private static final String TEXTS = DataLines.text(FindingTexts.class, "messages.properties") + "\n";

	private static final Map<Code, MessageFormat> FORMATS = new ConcurrentHashMap<>();

	private FindingTexts() {
	}

	public static String message(Code code, List<String> args) {
		MessageFormat format = FORMATS.computeIfAbsent(code, any -> new MessageFormat(pattern(code.id()), Locale.ROOT));
		synchronized (format) {
			return format.format(args.toArray());
		}
	}

	/** All codes that have a text; for the test that compares both ways. */
	public static java.util.Set<String> keys() {
		return parse(TEXTS).stringPropertyNames();
	}

	private static String pattern(String key) {
		int start = TEXTS.indexOf("\n" + key + "=");
		if (start < 0) {
			throw new MissingResourceException("there is no message for " + key, FindingTexts.class.getName(), key);
		}
		return parse(TEXTS.substring(start, TEXTS.indexOf('\n', start + 1))).getProperty(key);
	}

	private static Properties parse(String lines) {
		Properties texts = new Properties();
		try {
			texts.load(new StringReader(lines));
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
		return texts;
	}
}
