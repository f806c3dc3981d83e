#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// The rules by which a keyword matches a text. Both are *normalized*: they get
/// the NFKC case folding of Unicode and the spellings of `text_folder.cpp`, and
/// one space stands before each word of an alphabet. A byte search then finds
/// the beginning of such a word, and any part of other text, such as Chinese or
/// digits. Pure.
namespace jindou::search {

/// Returns the normalized form of `text`. It has no control characters. Invalid
/// UTF-8 counts as white space.
std::string normalized(std::string_view text);

/// Returns the text in which a search looks for its terms: the normalized form
/// and, if that has accents, the byte 3 and the form without them. So a term
/// without accents finds a word that has some, and a term with accents is
/// exact.
std::string searchable(std::string_view text);

/// Splits a keyword at white space.
std::vector<std::string_view> words_of(std::string_view keyword);

/// Normalizes the words of a keyword. It leaves out a word that has only
/// characters which a search ignores.
std::vector<std::string> terms_of(std::string_view keyword);

/// True if there are terms, and the normalized or searchable `text` has all of
/// them.
bool has_terms(std::string_view text, std::span<const std::string> terms);

/// The length of a highlighted fragment, in characters.
constexpr std::size_t fragment_chars = 200;

/// Returns `text` as HTML, with `<mark>` around each occurrence of a term. A
/// long text that has one is shortened to the fragment around the first.
std::string highlighted(std::string_view text,
                        std::span<const std::string> terms);

} // namespace jindou::search
