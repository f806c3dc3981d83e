// Finds the property names that the build can shorten.
import ts from 'typescript';

/** An application sees the members of these types. */
const publicFiles = /\/(types|\w+_types|openapi)\.ts$/;
const publicTypes = ['ChatError', 'ChatStorage'];

const isPublic = (x) => publicFiles.test(x.getSourceFile().fileName)
  || !!ts.findAncestor(x, (y) => publicTypes.includes(y.name?.text));

const isTagged = (x) => ts.getJSDocTags(x).some((tag) => tag.tagName.text === 'inner');

/**
 * No member of a class, and no function, is part of a request or of stored data. The tag `@inner`
 * says the same about the fields of a type.
 */
const isInner = (x) => !x.getSourceFile().isDeclarationFile && !isPublic(x)
  && (ts.isClassLike(x.parent) || ts.isParameterPropertyDeclaration(x, x.parent)
    || ts.isMethodSignature(x) || !!ts.findAncestor(x, isTagged)
    || (ts.isPropertySignature(x) && !!x.type && ts.isFunctionTypeNode(x.type)));

/**
 * Returns the names that stand only for inner members. A name stays if any of its uses can be
 * something else: a public member, a field of JSON, a string, or a member of a built-in object.
 */
export function innerNames(entry) {
  const program = ts.createProgram([entry], { lib: ['lib.es2022.d.ts'], types: [], strict: true,
    target: ts.ScriptTarget.ES2022, moduleResolution: ts.ModuleResolutionKind.Bundler });
  const checker = program.getTypeChecker();
  const inner = new Set();
  const kept = new Set();
  const note = (name, declarations) =>
    (declarations?.length && declarations.every(isInner) ? inner : kept).add(name);
  const noteIn = (type, { text }) => note(text, (type?.isUnion() ? type.types : [type])
    .flatMap((x) => x?.getNonNullableType().getProperty(text)?.declarations ?? []));
  /** The type whose members an object literal sets. */
  const targetOf = (literal) => {
    const { parent } = literal;
    return ts.isCallExpression(parent) && parent.expression.getText() === 'Object.assign'
      && parent.arguments[0] !== literal ? checker.getTypeAtLocation(parent.arguments[0])
      : checker.getContextualType(literal);
  };
  const visit = (x) => {
    if (ts.isStringLiteralLike(x))
      kept.add(x.text);
    else if (ts.isPropertyAccessExpression(x))
      note(x.name.text, checker.getSymbolAtLocation(x.name)?.declarations);
    else if (ts.isBindingElement(x) && ts.isObjectBindingPattern(x.parent))
      noteIn(checker.getTypeAtLocation(x.parent), x.propertyName ?? x.name);
    else if (x.name && ts.isObjectLiteralExpression(x.parent))
      noteIn(targetOf(x.parent), x.name);
    else if (x.name && (ts.isClassElement(x) || ts.isTypeElement(x)) && isPublic(x))
      kept.add(x.name.text);
    if (!ts.isTypeNode(x) || isPublic(x))
      ts.forEachChild(x, visit);
  };
  for (const file of program.getSourceFiles()) {
    if (!file.isDeclarationFile && !file.fileName.endsWith('/openapi.ts'))
      ts.forEachChild(file, visit);
  }
  return [...inner].filter((x) => !kept.has(x));
}
