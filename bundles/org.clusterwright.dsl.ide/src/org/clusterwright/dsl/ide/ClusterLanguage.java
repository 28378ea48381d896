package org.clusterwright.dsl.ide;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

import org.antlr.runtime.ANTLRStringStream;
import org.antlr.runtime.Token;
import org.clusterwright.dsl.parser.antlr.internal.InternalClusterDslLexer;
import org.clusterwright.dsl.parser.antlr.internal.InternalClusterDslParser;
import org.clusterwright.dsl.validation.ClusterDslValidator;
import org.clusterwright.dsl.validation.ResourceElements;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.FindingTexts;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.LineEnds;
import org.eclipse.emf.common.util.URI;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.GrammarUtil;
import org.eclipse.xtext.IGrammarAccess;
import org.eclipse.xtext.resource.IResourceFactory;
import org.eclipse.xtext.resource.XtextResource;
import org.eclipse.xtext.resource.XtextResourceSet;
import org.eclipse.xtext.service.OperationCanceledError;
import org.eclipse.xtext.util.CancelIndicator;
import org.eclipse.xtext.util.LazyStringInputStream;
import org.eclipse.xtext.validation.CheckMode;
import org.eclipse.xtext.validation.IResourceValidator;
import org.eclipse.xtext.validation.Issue;

import com.google.inject.Injector;
import java.util.function.Function;

/** The language of .cluster files for one process: text to model and findings. Make one and share it; it is safe for several threads. */
public final class ClusterLanguage {
	private static final URI NOWHERE = URI.createURI("memory:/design.cluster");
	private static final int MAX_SYNTAX_FINDINGS = 100;

	static {
		// ValueType and its implementations initialize each other. Two threads that begin at different ends wait
		// forever, so this comes before all other work on a design.
		Objects.requireNonNull(ValueType.TEXT);
	}

	private final Injector injector;
	private final Optional<StackName> stack;
	private final Function<ParsedDesign, List<Finding>> lastCheck;

	public ClusterLanguage() {
		this(design -> List.of());
	}

	/** @param lastCheck for what only the generated files can tell; it gets the designs that have no other error */
	public ClusterLanguage(Function<ParsedDesign, List<Finding>> lastCheck) {
		this(new ClusterDslIdeSetup().createInjectorAndDoEMFRegistration(), Optional.empty(), lastCheck);
	}

	private ClusterLanguage(Injector injector, Optional<StackName> stack,
			Function<ParsedDesign, List<Finding>> lastCheck) {
		this.lastCheck = lastCheck;
		this.injector = injector;
		this.stack = stack;
	}

	/** This language for reading designs as if each said {@code stack NAME}, whatever it says. */
	public ClusterLanguage on(StackName name) {
		return new ClusterLanguage(injector, Optional.of(name), lastCheck);
	}

	/**
	 * Loads what the first parse and its findings need and making the language does not, so that a second processor can do it meanwhile. Touches
	 * no EMF registry: those are not for several threads.
	 */
	public static void prepare() {
		InternalClusterDslLexer lexer = new InternalClusterDslLexer(new ANTLRStringStream("cluster c { domain \"d\" } // c"));
		for (Token token = lexer.nextToken(); token.getType() != Token.EOF; token = lexer.nextToken()) {
			Thread.onSpinWait();
		}
		Objects.requireNonNull(InternalClusterDslParser.tokenNames);
		Stacks.usual().catalog();
		FindingTexts.message(Code.SYNTAX, List.of("text"));
	}

	/** Sets up the rules, so that a second processor can do it during the first parse. */
	public void prepareRules() {
		injector.getInstance(ClusterDslValidator.class).prepare();
	}

	/** The stack that was chosen with {@link #on}. */
	public Optional<StackName> stack() {
		return stack;
	}

	/** This language without the choice of {@link #on}: each element of its models has its text. */
	ClusterLanguage asWritten() {
		return new ClusterLanguage(injector, Optional.empty(), lastCheck);
	}

	Injector injector() {
		return injector;
	}

	/** Parses and links. The findings are those of the text only: syntax and references. */
	public ParsedDesign parse(String text) {
		Optional<Finding> refused = TextLimits.check(text);
		if (refused.isPresent()) {
			return new ParsedDesign(text, Optional.empty(), List.of(refused.get()), Optional.empty());
		}
		if (text.isBlank()) {
			return new ParsedDesign(text, Optional.empty(), List.of(new Finding(Code.EMPTY_DESIGN, Severity.ERROR, Place.START, List.of())), Optional.empty());
		}
		XtextResource resource = load(text);
		EcoreUtil2.resolveLazyCrossReferences(resource, CancelIndicator.NullImpl);
		Optional<Cluster> root = resource.getContents().stream().filter(Cluster.class::isInstance).map(Cluster.class::cast).findFirst();
		root.ifPresent(r -> stack.ifPresent(s -> Stacks.choose(r, s)));
		makeLists(resource);
		return new ParsedDesign(text, root, List.of(), Optional.of(resource));
	}

	/** Parses, links and runs every rule. */
	public ParsedDesign validate(String text) {
		return validate(text, () -> false);
	}

	/** As {@link #validate(String)}; asks {@code cancelled} between rules and then returns what was found so far. */
	public ParsedDesign validate(String text, BooleanSupplier cancelled) {
		return check(parse(text), cancelled);
	}

	/** Runs every rule on what {@link #parse} made. */
	public ParsedDesign check(ParsedDesign parsed, BooleanSupplier cancelled) {
		ParsedDesign checked = runRules(parsed, cancelled);
		if (!checked.hasMistakes() && checked.isWhole() && !cancelled.getAsBoolean()) {
			return checked.with(lastCheck.apply(checked));
		}
		if (!checked.hasMistakes() || checked.resource().isEmpty() || cancelled.getAsBoolean()) {
			return checked;
		}
		Set<String> keywords = GrammarUtil.getAllKeywords(injector.getInstance(IGrammarAccess.class).getGrammar());
		List<Finding> findings = SlipFindings.explain(checked.text(), checked.findings(), keywords, corrected -> runRules(parse(corrected), cancelled).findings())
				.orElse(checked.findings());
		return new ParsedDesign(checked.text(), checked.root(), StatedSyntax.explain(checked.text(), findings), checked.resource(), checked.silenced());
	}

	private ParsedDesign runRules(ParsedDesign parsed, BooleanSupplier cancelled) {
		if (parsed.resource().isEmpty()) {
			return parsed;
		}
		CancelIndicator indicator = cancelled::getAsBoolean;
		List<Issue> issues;
		try {
			issues = injector.getInstance(IResourceValidator.class).validate(parsed.resource().get(), CheckMode.ALL, indicator);
		} catch (OperationCanceledError e) {
			// Cancelled before the first rule, where Xtext throws instead of returning; nobody waits for the result.
			issues = List.of();
		}
		List<Finding> credible = ConfigureConsequences.drop(CredibleFindings.filter(findings(parsed.text(), issues), parsed.resource().get()), parsed);
		List<Finding> marked = UncertainFindings.mark(parsed, UnimportedFindings.replace(parsed, credible),
				stack.isPresent());
		return new Silencing(new ParsedDesign(parsed.text(), parsed.root(), marked, parsed.resource())).apply();
	}

	/** EMF makes a list when it is first asked for, which two readers must not do at once: after this any thread may read the model. */
	private static void makeLists(XtextResource resource) {
		for (EObject object : ResourceElements.of(resource)) {
			for (EStructuralFeature feature : object.eClass().getEAllStructuralFeatures()) {
				if (feature.isMany()) {
					object.eGet(feature, false);
				}
			}
		}
	}

	XtextResource load(String text) {
		XtextResourceSet set = injector.getInstance(XtextResourceSet.class);
		XtextResource resource = (XtextResource) injector.getInstance(IResourceFactory.class).createResource(NOWHERE);
		set.getResources().add(resource);
		try {
			resource.load(new LazyStringInputStream(LineEnds.withFeeds(text), "UTF-8"), Map.of(XtextResource.OPTION_ENCODING, "UTF-8"));
		} catch (IOException e) {
			throw new IllegalStateException("reading from memory failed", e);
		}
		return resource;
	}

	private static List<Finding> findings(String text, List<Issue> issues) {
		List<Finding> findings = new ArrayList<>();
		Lines lines = new Lines(text);
		int syntax = 0;
		for (Issue issue : issues.stream().sorted(Comparator.comparingInt(i -> i.getOffset() == null ? 0 : i.getOffset())).toList()) {
			if (issue.isSyntaxError() && ++syntax > MAX_SYNTAX_FINDINGS) {
				continue;
			}
			findings.add(finding(lines, issue));
		}
		if (syntax > MAX_SYNTAX_FINDINGS) {
			findings.add(new Finding(Code.TOO_MANY_SYNTAX_ERRORS, Severity.ERROR, Place.START, List.of(String.valueOf(syntax - MAX_SYNTAX_FINDINGS))));
		}
		return findings;
	}

	private static Finding finding(Lines lines, Issue issue) {
		Place place = lines.place(issue.getOffset() == null ? 0 : issue.getOffset(), issue.getLength() == null ? 0 : issue.getLength());
		Severity severity = switch (issue.getSeverity()) {
			case ERROR -> Severity.ERROR;
			case WARNING -> Severity.WARNING;
			case INFO, IGNORE -> Severity.INFO;
		};
		Optional<Code> code = issue.getCode() == null ? Optional.empty() : Code.of(issue.getCode());
		return code.map(c -> Finding.of(c, severity, place, issue.getData() == null ? List.of() : List.of(issue.getData())))
				.orElseGet(() -> new Finding(Code.SYNTAX, severity, place, List.of(issue.getMessage())));
	}
}
