#include "actors/basics/moderation/whole_words.hpp"

#include "actors/basics/moderation/word_forms.hpp"

#include <algorithm>

namespace jindou::moderation {

namespace {

/// Without its mark, the edge of a keyword also matches within a word.
std::string pattern_of_entry(const word_entry& x, std::string form) {
  if (x.has_open_end && form.ends_with(word_end))
    form.pop_back();
  if (x.has_open_start && form.starts_with(word_start))
    form.erase(0, 1);
  return form;
}

} // namespace

whole_words::whole_words(std::span<const word_entry> entries)
    : words_(rules_for(entries, false)), literal_(rules_for(entries, true)) {
  // nop
}

/// A keyword with signs is only searched with them, because `a$$` must not
/// become `a`. An exception counts in both forms.
whole_words::form_rules
whole_words::rules_for(std::span<const word_entry> entries, bool is_literal) {
  patterns keywords;
  patterns exceptions;
  for (const auto& x : entries) {
    auto forms = word_forms_of(x.text);
    if (!x.is_exception && forms.has_signs != is_literal)
      continue;
    auto pattern = pattern_of_entry(
      x, std::move(is_literal ? forms.literal : forms.words));
    if (!pattern.empty())
      (x.is_exception ? exceptions : keywords)
        .emplace_back(std::move(pattern), x.line);
  }
  return {pattern_set{std::move(keywords)}, pattern_set{std::move(exceptions)}};
}

whole_words::pattern_set::pattern_set(patterns all) {
  std::ranges::sort(all);
  std::vector<std::string> texts;
  for (auto& [text, line] : all) {
    if (!texts.empty() && texts.back() == text)
      continue;
    terms.push_back({static_cast<std::uint32_t>(text.size()), line});
    texts.push_back(std::move(text));
  }
  finder = term_finder{texts};
}

std::vector<std::size_t>
whole_words::form_rules::excepted_to(std::string_view form) const {
  std::vector<std::size_t> res(form.size());
  exceptions.finder.visit_longest(form, [&](std::size_t end, auto index) {
    res[end - exceptions.terms[index].size] = end;
    return true;
  });
  for (std::size_t i = 1; i < res.size(); ++i)
    res[i] = std::max(res[i], res[i - 1]);
  return res;
}

/// If an exception covers the longest keyword that ends at a place, it also
/// covers the shorter ones.
std::uint32_t whole_words::form_rules::line_for(std::string_view form) const {
  std::uint32_t res = 0;
  std::vector<std::size_t> excepted;
  keywords.finder.visit_longest(form, [&](std::size_t end, auto index) {
    if (excepted.empty())
      excepted = excepted_to(form);
    const auto& found = keywords.terms[index];
    if (excepted[end - found.size] < end)
      res = found.line;
    return res == 0;
  });
  return res;
}

std::uint32_t whole_words::line_for(std::string_view text) const {
  const auto forms = word_forms_of(text);
  const auto res = words_.line_for(forms.words);
  return res != 0 || !forms.has_signs ? res : literal_.line_for(forms.literal);
}

} // namespace jindou::moderation
