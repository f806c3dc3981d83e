#include "actors/basics/text/inline_marks.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

namespace jindou {

namespace {

using characters = std::u32string_view;

/// No address has Chinese or Arabic punctuation.
constexpr characters address_stops
  = U"`、。，；：！？（）【】《》「」『』“”‘…،؛؟";

constexpr std::pair<characters, char32_t> common_entities[]{
  {U"&amp;", '&'},   {U"&lt;", '<'},   {U"&gt;", '>'},   {U"&quot;", '"'},
  {U"&apos;", '\''}, {U"&#39;", '\''}, {U"&nbsp;", ' '},
};

/// So many brackets, quotes and other marks can lie between a single mark and
/// the edge of its word.
constexpr int signs_beside_mark_max = 4;

bool is_among(char32_t x, characters all) {
  return all.find(x) != characters::npos;
}

bool is_word_edge(char32_t x) {
  return is_space_character(x) || (x > 0x7f && !is_word_character(x));
}

/// With this on its outer side, `**` or a backtick is a part of a word.
bool joins_word(char32_t x) {
  return x == '\\' || (is_word_character(x) && !is_unspaced_letter(x));
}

/// Each `pass_` function handles what begins at `at_`, and returns its size. It
/// returns 0 if the character stands for itself.
class inline_scan {
public:
  inline_scan(marked_text& text, characters part, text_format format)
      : text_(text),
        part_(part),
        is_markdown_(format == text_format::markdown) {
    // nop
  }

  void run() {
    while (at_ < part_.size()) {
      const auto passed = part_.substr(at_, std::max(pass(), std::size_t{1}));
      at_ += passed.size();
      if (std::ranges::any_of(passed, is_letter_or_digit))
        letters_end_ = at_;
    }
  }

private:
  /// Returns a space outside of the part, also for a position below 0.
  char32_t character(std::size_t i) const {
    return i < part_.size() ? part_[i] : ' ';
  }

  characters run_at(std::size_t i) const {
    return part_.substr(i, part_.find_first_not_of(part_[i], i) - i);
  }

  std::size_t pass() {
    const auto x = part_[at_];
    if (x == '`')
      return pass_code();
    if (x == '*' || x == '_' || (x == '~' && is_markdown_))
      return pass_emphasis();
    if (const auto size = address_size(at_); size != 0 || !is_markdown_)
      return size;
    switch (x) {
    case '\\':
      return pass_escape();
    case '&':
      return pass_entity();
    case '<':
      return pass_autolink();
    case '[':
      labels_.push_back(at_);
      return 0;
    case ']':
      return pass_link_target();
    default:
      return 0;
    }
  }

  std::size_t pass_code() {
    const auto first = run_at(at_);
    const auto inside = at_ + first.size();
    const auto end = part_.find('`', inside);
    if (end == characters::npos || run_at(end) != first)
      return first.size();
    const auto looks_like_code
      = first.size() <= 3 && !joins_word(character(at_ - 1))
        && !is_space_character(part_[inside]) && part_[inside] != ')'
        && !joins_word(character(end + first.size()));
    if (!looks_like_code && !is_markdown_)
      return first.size();
    text_.hide(first);
    text_.hide(run_at(end));
    return end + first.size() - at_;
  }

  /// True if the lower-case `prefix` stands at `i`, in any letter case.
  bool has_prefix(std::size_t i, characters prefix) const {
    return std::ranges::all_of(prefix, [&](char32_t wanted) {
      const auto x = character(i++);
      return wanted == (x >= 'A' && x <= 'Z' ? x + ('a' - 'A') : x);
    });
  }

  bool ends_address(std::size_t i) const {
    const auto x = character(i);
    if (x == '*' && character(i + 1) == '*')
      return is_unspaced_letter(character(i - 1))
             || is_unspaced_letter(
               character(i + (character(i + 2) == '*' ? 3 : 2)));
    return is_space_character(x) || is_among(x, address_stops)
           || (is_markdown_ && x == '>')
           || (is_markdown_ && x == ']' && character(i + 1) == '(');
  }

  /// Leaves out the marks and the punctuation at its end, which can close a
  /// pair.
  std::size_t address_size(std::size_t begin) const {
    if (const auto before = character(begin - 1);
        (before <= 0x7f && is_letter_or_digit(before))
        || !(has_prefix(begin, U"http://") || has_prefix(begin, U"https://")
             || has_prefix(begin, U"www.")))
      return 0;
    auto end = begin;
    while (!ends_address(end))
      ++end;
    return part_.substr(begin, end - begin).find_last_not_of(U"*_~.,;:!?)]\"'")
           + 1;
  }

  /// Searches from `i` in the direction `step`, which is 1 or -1.
  bool reaches_edge(std::size_t i, int step, characters signs) const {
    for (int n = 0; n < signs_beside_mark_max && is_among(character(i), signs);
         ++n)
      i += static_cast<std::size_t>(step);
    return is_word_edge(character(i));
  }

  /// These are also signs in sums, names and patterns.
  static bool needs_edge(characters mark) {
    return mark.size() == 1 || mark.front() == '_';
  }

  bool can_open(characters mark) const {
    const auto next = character(at_ + mark.size());
    if (is_space_character(next))
      return false;
    if (is_markdown_ && !needs_edge(mark))
      return true;
    const auto before = character(at_ - 1);
    const auto is_in_sum = mark == U"*" && next == '('
                           && is_among(character(at_ + 2), U"0123456789");
    return !is_in_sum && !is_among(next, U".,;:/\\)-")
           && (needs_edge(mark) ? reaches_edge(at_ - 1, -1, U"([{\"'*_")
                                : !joins_word(before) && before != '/');
  }

  bool can_close(characters mark) const {
    const auto before = character(at_ - 1);
    const auto end = at_ + mark.size();
    if (is_space_character(before) || is_among(before, U"([{"))
      return false;
    return needs_edge(mark) ? reaches_edge(end, 1, U")]}\"'.,;:!?*_")
                            : is_markdown_ || !joins_word(character(end));
  }

  bool is_mark(characters run) const {
    if (run.front() == '~')
      return run.size() == 2;
    return run.size() <= (run.front() == '*' || is_markdown_ ? 3U : 1U);
  }

  std::size_t pass_emphasis() {
    const auto mark = run_at(at_);
    if (!is_mark(mark))
      return mark.size();
    const auto first = std::ranges::find(open_, mark);
    if (first != open_.end() && can_close(mark)) {
      close(*first, mark);
      open_.erase(first, open_.end());
    } else if (is_markdown_ && closes_two(mark)) {
      std::ranges::for_each(open_, [&](characters x) { close(x, mark); });
      open_.clear();
    } else if (can_open(mark)) {
      std::erase(open_, mark);
      open_.push_back(mark);
    }
    return mark.size();
  }

  /// True for the end of `**a *b***`.
  bool closes_two(characters mark) const {
    return open_.size() == 2 && can_close(mark)
           && mark == std::u32string{open_[0]}.append(open_[1]);
  }

  /// A person also draws with marks, as in `*-*`.
  void close(characters first, characters last) {
    if (!is_markdown_ && part_.data() + letters_end_ <= first.data())
      return;
    text_.hide(first);
    text_.hide(last);
  }

  std::size_t pass_escape() {
    const auto next = character(at_ + 1);
    if (next != '\n' && (next <= ' ' || next > '~' || is_letter_or_digit(next)))
      return 0;
    text_.hide(part_.substr(at_, 1));
    return 2;
  }

  std::size_t pass_entity() {
    for (const auto& [name, shown] : common_entities)
      if (const auto found = part_.substr(at_, name.size()); found == name) {
        text_.replace(found, shown);
        return name.size();
      }
    return 0;
  }

  std::size_t pass_autolink() {
    const auto end = at_ + 1 + address_size(at_ + 1);
    if (end == at_ + 1 || character(end) != '>')
      return 0;
    text_.hide(part_.substr(at_, 1));
    text_.hide(part_.substr(end, 1));
    return end + 1 - at_;
  }

  /// The search ends at a bracket, so that no character is searched twice.
  std::size_t pass_link_target() {
    if (labels_.empty())
      return 0;
    const auto label = labels_.back();
    labels_.pop_back();
    if (character(at_ + 1) != '(')
      return 0;
    auto depth = 0;
    for (auto i = at_ + 1; i < part_.size() && !is_among(part_[i], U"[]\n");
         ++i) {
      depth += static_cast<int>(part_[i] == '(')
               - static_cast<int>(part_[i] == ')');
      if (depth != 0)
        continue;
      const auto is_picture = character(label - 1) == '!';
      text_.hide(
        part_.substr(label - (is_picture ? 1 : 0), is_picture ? 2 : 1));
      text_.hide(part_.substr(at_, i + 1 - at_));
      return i + 1 - at_;
    }
    return 0;
  }

  marked_text& text_;
  characters part_;
  bool is_markdown_;
  std::size_t at_ = 0;
  /// The end of the last passed piece with a letter or a digit.
  std::size_t letters_end_ = 0;
  /// The marks that wait for their partner. Each kind is here at most once.
  std::vector<characters> open_;
  /// The positions of the `[` that wait for their `]`.
  std::vector<std::size_t> labels_;
};

} // namespace

void hide_inline_marks(marked_text& text, std::u32string_view part,
                       text_format format) {
  inline_scan{text, part, format}.run();
}

} // namespace jindou
