package org.clusterwright.dsl;

import java.util.Map;
import java.util.stream.IntStream;

import org.antlr.runtime.RecognitionException;
import org.antlr.runtime.Token;
import org.antlr.runtime.TokenStream;
import org.clusterwright.model.findings.Code;
import org.eclipse.xtext.nodemodel.SyntaxErrorMessage;
import org.eclipse.xtext.parser.antlr.SyntaxErrorMessageProvider;

/** Says syntax errors in the words of a design: "expected" and "found", no token names or grammar rules. */
public class PlainSyntaxMessages extends SyntaxErrorMessageProvider {
	private static final Map<String, String> TOKENS = Map.of("RULE_WORD", "a word", "RULE_STRING", "a quoted string", "RULE_PATH", "a path", "RULE_BLOCK_TEXT",
			"a ''' text", "RULE_PAIR_NAME", "NAME=VALUE", "RULE_LABEL", "NAME:", "RULE_SIGNED", "a word", "EOF", "the end of the file");

	@Override
	public SyntaxErrorMessage getSyntaxErrorMessage(IParserErrorContext context) {
		var e = context.getRecognitionException();
		String found = e == null || e.token == null ? null : e.token.getType() == Token.EOF ? "the end of the file" : "'" + shorten(e.token.getText()) + "'";
		String[] names = context.getTokenNames();
		if ("'{'".equals(found) && followsCall(e)) {
			return new SyntaxErrorMessage("A call takes no braces. Write its parameters after the device: call pdu1 port 3", org.eclipse.xtext.diagnostics.Diagnostic.SYNTAX_DIAGNOSTIC);
		}
		if (e instanceof org.antlr.runtime.MismatchedTokenException m && found != null && m.expecting > 0 && m.expecting < names.length) {
			return new SyntaxErrorMessage(found + " is not expected here; expected " + readable(names[m.expecting]), org.eclipse.xtext.diagnostics.Diagnostic.SYNTAX_DIAGNOSTIC);
		}
		if (e instanceof org.antlr.runtime.MismatchedTokenException m && m.expecting == Token.EOF && found != null) {
			return new SyntaxErrorMessage(found + " is not expected after the end of the cluster", org.eclipse.xtext.diagnostics.Diagnostic.SYNTAX_DIAGNOSTIC);
		}
		if (found != null) {
			return new SyntaxErrorMessage(found + " is not expected here" + missingValue(e, names), org.eclipse.xtext.diagnostics.Diagnostic.SYNTAX_DIAGNOSTIC);
		}
		return super.getSyntaxErrorMessage(context);
	}

	@Override
	public SyntaxErrorMessage getSyntaxErrorMessage(IValueConverterErrorContext context) {
		return context.getValueConverterException() instanceof ClusterValueConverters.UnreadableValue
				? new SyntaxErrorMessage(context.getDefaultMessage(), Code.UNREADABLE_VALUE.id(), new String[] { context.getDefaultMessage() })
				: super.getSyntaxErrorMessage(context);
	}

	/** Whether the offending token follows {@code call DEVICE}. */
	private static boolean followsCall(RecognitionException e) {
		if (!(e.input instanceof TokenStream tokens)) {
			return false;
		}
		return IntStream.iterate(e.token.getTokenIndex() - 1, i -> i >= 0, i -> i - 1).mapToObj(i -> tokens.get(i).getText()).filter(t -> !t.isBlank())
				.skip(1).findFirst().filter("call"::equals).isPresent();
	}

	private static String readable(String token) {
		return TOKENS.getOrDefault(token, token);
	}

	/** A hint for a block that ends right after the name of a parameter; otherwise empty. */
	private static String missingValue(RecognitionException e, String[] names) {
		if (!(e.input instanceof TokenStream tokens) || !"}".equals(e.token.getText())) {
			return "";
		}
		return IntStream.iterate(e.token.getTokenIndex() - 1, i -> i >= 0, i -> i - 1).mapToObj(tokens::get).filter(t -> !t.getText().isBlank()).findFirst()
				.filter(t -> t.getType() > 0 && names[t.getType()].equals("RULE_WORD")).map(t -> "; a value is missing after '" + shorten(t.getText()) + "'").orElse("");
	}

	private static String shorten(String text) {
		String line = text == null ? "" : text.lines().findFirst().orElse("");
		return line.length() > 40 ? line.substring(0, 40) + "…" : line;
	}
}
