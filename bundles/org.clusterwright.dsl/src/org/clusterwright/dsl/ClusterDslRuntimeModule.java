package org.clusterwright.dsl;

import com.google.common.collect.ImmutableList;
import com.google.inject.Binder;
import com.google.inject.TypeLiteral;
import com.google.inject.name.Names;
import com.google.inject.Scopes;
import java.util.List;
import org.clusterwright.dsl.scoping.WholeNameConverter;
import org.clusterwright.dsl.stacks.StackRules;
import org.clusterwright.dsl.validation.ClusterDslValidator;
import org.clusterwright.dsl.validation.CompleteValidator;
import org.clusterwright.dsl.validation.OffsetIssues;
import org.eclipse.xtext.conversion.IValueConverterService;
import org.eclipse.xtext.formatting.IIndentationInformation;
import org.eclipse.xtext.linking.ILinker;
import org.eclipse.xtext.linking.ILinkingDiagnosticMessageProvider;
import org.eclipse.xtext.linking.impl.DefaultLinkingService;
import org.eclipse.xtext.naming.IQualifiedNameConverter;
import org.eclipse.xtext.parser.antlr.ISyntaxErrorMessageProvider;
import org.eclipse.xtext.parser.antlr.ITokenDefProvider;
import org.eclipse.xtext.parser.antlr.Lexer;
import org.eclipse.xtext.parser.antlr.LexerBindings;
import org.eclipse.xtext.resource.XtextResource;
import org.eclipse.xtext.resource.impl.DefaultResourceServiceProvider;
import org.eclipse.xtext.resource.impl.IsAffectedExtension;
import org.eclipse.xtext.serializer.impl.Serializer;
import org.eclipse.xtext.service.GrammarProvider;
import org.eclipse.xtext.service.SingletonBinding;
import org.eclipse.xtext.validation.CompositeEValidator;
import org.eclipse.xtext.validation.IDiagnosticConverter;
import org.eclipse.xtext.validation.IResourceValidator;
import org.eclipse.xtext.validation.impl.ConcreteSyntaxValidator;

/** What the language binds beside Xtext's defaults. */
public class ClusterDslRuntimeModule extends AbstractClusterDslRuntimeModule {

	@Override
	public Class<? extends IValueConverterService> bindIValueConverterService() {
		return ClusterValueConverters.class;
	}

	@Override
	public Class<? extends XtextResource> bindXtextResource() {
		return ClusterResource.class;
	}

	@Override
	public Class<? extends ILinker> bindILinker() {
		return ClusterLinker.class;
	}

	public Class<? extends GrammarProvider> bindGrammarProvider() {
		return ClusterGrammarProvider.class;
	}

	@Override
	public Class<? extends ITokenDefProvider> bindITokenDefProvider() {
		return ClusterTokens.class;
	}

	/** Every parse makes a resource, which would otherwise get a hundred new objects that keep no state. */
	public void configureSharedServices(Binder binder) {
		for (Class<?> service : List.of(Serializer.class, ConcreteSyntaxValidator.class,
				DefaultResourceServiceProvider.class, DefaultLinkingService.class, CompleteValidator.class)) {
			binder.bind(service).in(Scopes.SINGLETON);
		}
	}

	@Override
	public Class<? extends Lexer> bindLexer() {
		return ClusterLexer.class;
	}

	@Override
	public void configureRuntimeLexer(Binder binder) {
		binder.bind(Lexer.class).annotatedWith(Names.named(LexerBindings.RUNTIME)).to(ClusterLexer.class);
	}

	/** Names hold dots ({@code an-node01.alteeve.com}), so a dot separates nothing. */
	public Class<? extends IQualifiedNameConverter> bindIQualifiedNameConverter() {
		return WholeNameConverter.class;
	}

	public Class<? extends ISyntaxErrorMessageProvider> bindISyntaxErrorMessageProvider() {
		return PlainSyntaxMessages.class;
	}

	public Class<? extends ILinkingDiagnosticMessageProvider> bindILinkingDiagnosticMessageProvider() {
		return PlainLinkingMessages.class;
	}

	public Class<? extends IResourceValidator> bindIResourceValidator() {
		return CompleteValidator.class;
	}

	public Class<? extends IDiagnosticConverter> bindIDiagnosticConverter() {
		return OffsetIssues.class;
	}

	@Override
	@SingletonBinding(eager = true)
	public Class<? extends ClusterDslValidator> bindClusterDslValidator() {
		return StackRules.class;
	}

	/** EMF's own validator would say again, in its words, what linking says. */
	public void configureUseEObjectValidator(Binder binder) {
		binder.bindConstant().annotatedWith(Names.named(CompositeEValidator.USE_EOBJECT_VALIDATOR)).to(false);
	}

	/** Without Xtext's extension for unique names across files: a design is one file. */
	@Override
	public void configureIsAffectedExtensions(Binder binder) {
		binder.bind(new TypeLiteral<ImmutableList<IsAffectedExtension>>() {
		}).toProvider(IsAffectedExtension.AllIsAffectedExtensions.class);
	}

	public IIndentationInformation bindIIndentationInformation() {
		return () -> "    ";
	}
}
