package org.clusterwright.dsl;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import org.clusterwright.model.text.LineEnds;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.Counts;
import org.clusterwright.model.values.Mac;
import org.clusterwright.model.values.Percent;
import org.clusterwright.model.values.Size;
import org.eclipse.xtext.AbstractRule;
import org.eclipse.xtext.Grammar;
import org.eclipse.xtext.GrammarUtil;
import org.eclipse.xtext.IGrammarAccess;
import org.eclipse.xtext.ParserRule;
import org.eclipse.xtext.RuleCall;
import org.eclipse.xtext.conversion.IValueConverter;
import org.eclipse.xtext.conversion.ValueConverterException;
import org.eclipse.xtext.conversion.impl.AbstractDeclarativeValueConverterService;
import org.eclipse.xtext.nodemodel.INode;

import com.google.common.base.Suppliers;
import com.google.common.collect.Sets;
import com.google.inject.Inject;
import com.google.inject.Singleton;

/** Words to values and back. A text that is no word, or that is a keyword, is written as a quoted string. */
@Singleton
public class ClusterValueConverters extends AbstractDeclarativeValueConverterService {
	private static final Pattern WORD = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9_.:%+@-]|/[A-Za-z0-9_.:%+@-])*+");
	private static final Pattern SIGNED = Pattern.compile("[-+@_][A-Za-z0-9_.:%+@-]++");
	private static final Pattern PATH = Pattern.compile("/([A-Za-z0-9_.:%+@-]([A-Za-z0-9_.:%+@-]|/[A-Za-z0-9_.:%+@-])*+)?");

	/** A word that is no value of its kind. The structure of the text stands, as it does not with a text that cannot be unquoted. */
	static final class UnreadableValue extends ValueConverterException {
		private static final long serialVersionUID = 1L;

		UnreadableValue(String message, INode node, Exception cause) {
			super(message, node, cause);
		}
	}

	/** How a word that does not convert is told. */
	@FunctionalInterface
	private interface Failure {
		ValueConverterException of(String message, INode node, Exception cause);
	}

	private final Grammar grammar;
	/** Only printing needs them. */
	private final Supplier<Set<String>> keywords;

	@Inject
	public ClusterValueConverters(IGrammarAccess access) {
		grammar = access.getGrammar();
		keywords = Suppliers.memoize(() -> GrammarUtil.getAllKeywords(grammar));
	}

	/** Xtext's search for annotated methods would take a noticeable part of a command's run. */
	@Override
	@SuppressWarnings("unchecked")
	protected void recursiveRegisterForClass(Class<?> type, Map<String, IValueConverter<Object>> converters) {
		if (type != ClusterValueConverters.class) {
			super.recursiveRegisterForClass(type, converters);
			return;
		}
		for (AbstractRule rule : grammar.getRules()) {
			IValueConverter<Object> own = (IValueConverter<Object>) converterOf(rule.getName());
			if (own != null) {
				converters.putIfAbsent(rule.getName(), own);
				converters.putIfAbsent(grammar.getName() + "." + rule.getName(), own);
			}
		}
	}

	private IValueConverter<?> converterOf(String rule) {
		return switch (rule) {
			case "Name" -> name();
			case "SectionName" -> sectionName();
			case "Key" -> key();
			case "SettingKey" -> settingKey();
			case "OptionKey" -> optionKey();
			case "ConfigKey" -> configKey();
			case "ConfigWord" -> configWord();
			case "CibName" -> signed(text(false, rule));
			case "PairWord" -> signed(text(true, rule));
			case "CibLabel" -> endingIn(":");
			case "PairName" -> endingIn("=");
			case "LooseKey" -> looseKey();
			case "ResourceType" -> resourceType();
			case "AgentKey" -> agentKey();
			case "DiskKey" -> diskKey();
			case "PlainText" -> plainText();
			case "PathText" -> pathText();
			case "PathOnly" -> pathOnly();
			case "DevicePath" -> devicePath();
			case "Quoted" -> quoted();
			case "Verbatim" -> verbatim();
			case "MultilineText" -> multilineText();
			case "Count" -> count();
			case "Size" -> size();
			case "Mac" -> mac();
			case "Cidr" -> cidr();
			case "Address" -> address();
			case "Percent" -> percent();
			default -> null;
		};
	}

	public IValueConverter<String> name() {
		return text(false, "Name");
	}

	public IValueConverter<String> sectionName() {
		return text(false, "SectionName");
	}

	public IValueConverter<String> key() {
		return text(false, "Key");
	}

	public IValueConverter<String> settingKey() {
		return text(false, "SettingKey");
	}

	public IValueConverter<String> optionKey() {
		return text(false, "OptionKey");
	}

	public IValueConverter<String> configKey() {
		return text(false, "ConfigKey");
	}

	public IValueConverter<String> configWord() {
		return text(true, "ConfigWord");
	}

	public IValueConverter<String> looseKey() {
		return text(false, "LooseKey");
	}

	public IValueConverter<String> resourceType() {
		return text(false, "ResourceType");
	}

	public IValueConverter<String> agentKey() {
		return text(false, "AgentKey");
	}

	public IValueConverter<String> diskKey() {
		return text(false, "DiskKey");
	}

	public IValueConverter<String> plainText() {
		return text(true, "PlainText");
	}

	public IValueConverter<String> pathText() {
		return text(true, "PathText");
	}

	public IValueConverter<String> pathOnly() {
		return text(true, "PathOnly");
	}

	public IValueConverter<String> devicePath() {
		return text(true, "DevicePath");
	}

	public IValueConverter<String> quoted() {
		return converter(ClusterValueConverters::unquote, ClusterValueConverters::quote);
	}

	public IValueConverter<String> verbatim() {
		return converter(t -> t.startsWith("'''") ? LineEnds.plain(t.substring(3, t.length() - 3)) : unquote(t),
				t -> t.contains("'''") || t.endsWith("'") || t.contains("\r") ? quote(t) : "'''" + t + "'''");
	}

	private IValueConverter<String> multilineText() {
		IValueConverter<String> block = verbatim();
		IValueConverter<String> word = plainText();
		return converter(text -> block.toValue(text, null),
				text -> (text.contains("\n") ? block : word).toString(text));
	}

	public IValueConverter<Long> count() {
		return value(Counts::parse, Object::toString);
	}

	public IValueConverter<Size> size() {
		return value(Size::parse, Size::text);
	}

	public IValueConverter<Mac> mac() {
		return value(Mac::parse, Mac::text);
	}

	public IValueConverter<Cidr> cidr() {
		return value(Cidr::parseAny, ClusterValueConverters::addressWord);
	}

	public IValueConverter<Address> address() {
		return value(Address::parseAny, ClusterValueConverters::addressWord);
	}

	public IValueConverter<Percent> percent() {
		return value(Percent::parse, Percent::toString);
	}

	private static IValueConverter<String> signed(IValueConverter<String> word) {
		return converter(ClusterValueConverters::unquote, t -> SIGNED.matcher(t).matches() ? t : t.endsWith(":") ? quote(t) : word.toString(t));
	}

	private static IValueConverter<String> endingIn(String mark) {
		return converter(t -> t.substring(0, t.length() - 1), t -> t + mark);
	}

	/** Converts one of the rules of words; a keyword needs quotes unless the rule itself lists it. */
	private IValueConverter<String> text(boolean pathAllowed, String rule) {
		Supplier<Set<String>> quoted = Suppliers.memoize(() -> Set.copyOf(
				Sets.difference(keywords.get(), listed(GrammarUtil.findRuleForName(grammar, rule)))));
		return converter(ClusterValueConverters::unquote,
				t -> (WORD.matcher(t).matches() || pathAllowed && PATH.matcher(t).matches()) && !quoted.get().contains(t) ? t : quote(t));
	}

	/** The keywords that a rule of words lists, itself or by another such rule. */
	private static Set<String> listed(AbstractRule rule) {
		Set<String> words = new HashSet<>();
		GrammarUtil.containedKeywords(rule).forEach(k -> words.add(k.getValue()));
		GrammarUtil.containedRuleCalls(rule).stream().map(RuleCall::getRule).filter(ParserRule.class::isInstance).forEach(r -> words.addAll(listed(r)));
		return words;
	}

	/** The text between the quotes, with {@code \"}, {@code \\}, {@code \n} and {@code \t} undone; an unquoted word as it is. */
	private static String unquote(String written) {
		if (!written.startsWith("\"") || written.length() < 2) {
			return written;
		}
		String token = LineEnds.plain(written);
		StringBuilder out = new StringBuilder(token.length());
		for (int i = 1; i < token.length() - 1; i++) {
			char c = token.charAt(i);
			if (c != '\\') {
				out.append(c);
				continue;
			}
			char next = token.charAt(++i);
			switch (next) {
				case 'n' -> out.append('\n');
				case 't' -> out.append('\t');
				case 'r' -> out.append('\r');
				case '"', '\\' -> out.append(next);
				default -> throw new IllegalArgumentException("'\\" + next + "' is not a valid escape; use \\\" \\\\ \\n \\r or \\t");
			}
		}
		return out.toString();
	}

	private static String quote(String text) {
		return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\t", "\\t").replace("\r", "\\r") + "\"";
	}

	private static <T> IValueConverter<T> converter(Function<String, T> parse, Function<T, String> print) {
		return converter(parse, print, ValueConverterException::new);
	}

	private static <T> IValueConverter<T> value(Function<String, T> parse, Function<T, String> print) {
		return converter(parse, print, UnreadableValue::new);
	}

	private static <T> IValueConverter<T> converter(Function<String, T> parse, Function<T, String> print, Failure failure) {
		return new IValueConverter<>() {
			@Override
			public T toValue(String string, INode node) {
				if (string == null || string.isEmpty()) {
					return null;
				}
				try {
					return parse.apply(string);
				} catch (IllegalArgumentException e) {
					throw failure.of(e.getMessage(), node, e);
				}
			}

			@Override
			public String toString(T value) {
				if (value == null) {
					throw new ValueConverterException("a value is missing", null, null);
				}
				return print.apply(value);
			}
		};
	}

	/** A word cannot begin with a colon, so ::1 is written as 0::1. */
	private static String addressWord(Object address) {
		String text = address.toString();
		return text.startsWith(":") ? "0" + text : text;
	}
}
