#include "actors/basics/text/plain_text.hpp"

#include "actors/basics/text/inline_marks.hpp"
#include "actors/basics/text/marked_text.hpp"

#include <algorithm>
#include <cstddef>

// Handles the marks that belong to whole lines.

namespace jindou {

namespace {

using text_span = std::u32string_view;

constexpr text_span code_fence = U"```";
constexpr text_span line_blanks = U" \t\r\n";

/// Removes the first line from `rest`, and returns it with its line break.
text_span take_line(text_span& rest) {
  const auto res
    = rest.substr(0, std::min(rest.find('\n'), rest.size() - 1) + 1);
  rest.remove_prefix(res.size());
  return res;
}

/// Returns the longest start of `line` that has only characters of `all`.
text_span leading(text_span line, text_span all) {
  return line.substr(0, line.find_first_not_of(all));
}

text_span without_blanks(text_span line) {
  line.remove_prefix(leading(line, line_blanks).size());
  return line.substr(0, line.find_last_not_of(line_blanks) + 1);
}

bool opens_fence(text_span line) {
  return line.starts_with(code_fence)
         && line.find('`', code_fence.size()) == text_span::npos;
}

// -- typed texts --------------------------------------------------------------

/// Returns the position of the first fence at the end of a line, or `npos`.
std::size_t closing_fence_in(text_span rest) {
  if (const auto res = rest.find(U"```\n"); res != text_span::npos)
    return res;
  return rest.ends_with(code_fence) ? rest.size() - code_fence.size()
                                    : text_span::npos;
}

/// A fence that is alone on its line takes its line break with it. `end` is the
/// position of the closing one in `rest`.
void pass_typed_block(marked_text& text, text_span first, text_span& rest,
                      std::size_t end) {
  const auto is_alone = rest[end - 1] == '\n';
  rest.remove_prefix(end);
  text.hide(first == U"```\n" ? first : first.substr(0, code_fence.size()));
  const auto last = take_line(rest);
  text.hide(is_alone ? last : last.substr(0, code_fence.size()));
}

void hide_typed_marks(marked_text& text) {
  auto may_have_fence = true;
  for (auto rest = text.source(); !rest.empty();) {
    const auto line = take_line(rest);
    if (may_have_fence && opens_fence(line)) {
      const auto end = closing_fence_in(rest);
      may_have_fence = end != text_span::npos;
      if (may_have_fence
          && !std::ranges::all_of(rest.substr(0, end), is_space_character)) {
        pass_typed_block(text, line, rest, end);
        continue;
      }
    }
    hide_inline_marks(text, line, text_format::typed);
  }
}

// -- Markdown -----------------------------------------------------------------

/// True for a horizontal rule, the line under a heading, and the line under the
/// head of a table.
bool is_ruler(text_span line) {
  return std::ranges::any_of(text_span{U"-*_="}, [line](char32_t x) {
    const std::u32string signs{x, ' ', '\t', '|', ':'};
    return line.find_first_not_of(signs) == text_span::npos
           && std::ranges::count(line, x) >= 3;
  });
}

/// Hides the marks of quotes, headings and table rows. Returns false if the
/// line is ordinary, so that it continues a paragraph.
bool hide_line_marks(marked_text& text, text_span line) {
  if (line.size() > 2 && line.starts_with('|') && line.ends_with('|')) {
    text.hide(leading(line, U"| "));
    text.hide(line.substr(line.find_last_not_of(U"| ") + 1));
    return true;
  }
  const auto quotes = leading(line, U"> ");
  text.hide(quotes);
  line.remove_prefix(quotes.size());
  const auto level = leading(line, U"#").size();
  if (level >= 1 && level <= 6 && line.substr(level).starts_with(' ')) {
    text.hide(line.substr(0, level + leading(line.substr(level), U" ").size()));
    if (const auto end = line.find_last_not_of('#'); line[end] == ' ')
      text.hide(line.substr(end));
    return true;
  }
  if (line.starts_with(U"* ") || line.starts_with(U"+ "))
    text.replace(line.substr(0, 1), '-');
  return line.empty() || line.substr(1).starts_with(' ');
}

/// Hides the fence that ends a block of code. A stream can lack it.
void pass_code_block(marked_text& text, text_span& rest, text_span fence) {
  while (!rest.empty()) {
    const auto line = take_line(rest);
    if (const auto x = without_blanks(line);
        x.starts_with(fence) && leading(x, fence.substr(0, 1)) == x)
      return text.hide(line);
  }
}

void hide_markdown_marks(marked_text& text) {
  auto rest = text.source();
  auto paragraph = rest.substr(0, 0);
  const auto end_paragraph = [&](text_span next) {
    hide_inline_marks(text, paragraph, text_format::markdown);
    paragraph = next;
  };
  while (!rest.empty()) {
    const auto whole = take_line(rest);
    const auto line = without_blanks(whole);
    const auto fence = leading(line, line.starts_with('~') ? U"~" : U"`");
    const auto is_fence = fence.size() >= code_fence.size()
                          && line.find('`', fence.size()) == text_span::npos;
    if (is_fence || is_ruler(line)) {
      text.hide(whole);
      if (is_fence)
        pass_code_block(text, rest, fence);
      end_paragraph(rest.substr(0, 0));
    } else if (hide_line_marks(text, line)) {
      end_paragraph(whole);
    } else {
      paragraph = {paragraph.data(), paragraph.size() + whole.size()};
    }
  }
  end_paragraph({});
}

} // namespace

std::string plain_text(std::string_view text, text_format format) {
  auto marked
    = format == text_format::plain ? std::nullopt : marked_text::decode(text);
  if (!marked)
    return std::string{text};
  if (format == text_format::typed)
    hide_typed_marks(*marked);
  else
    hide_markdown_marks(*marked);
  return marked->shown();
}

} // namespace jindou
