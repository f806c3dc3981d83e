#include "apps/shell/line_editor.hpp"

#include "apps/shell/interrupt.hpp"

#include <algorithm>
#include <cstdio>
#include <histedit.h>
#include <utility>

namespace jindou::shell {

struct line_editor::inner {
  EditLine* edit = nullptr;
  History* past = nullptr;
  HistEvent event{};
  std::string prompt;
  std::string hint;
  std::string file;
  functions f;
};

namespace {

/// Returns the state of the line editor. libedit passes only the `EditLine` to
/// its callbacks, so the state is stored there as client data.
template <class Inner>
Inner& inner_of(EditLine* edit) {
  void* res = nullptr;
  el_get(edit, EL_CLIENTDATA, &res);
  return *static_cast<Inner*>(res);
}

std::string line_to_cursor(EditLine* edit) {
  auto* line = el_line(edit);
  return {line->buffer, line->cursor};
}

void show_choices(const std::vector<std::string>& all) {
  std::size_t width = 1;
  for (auto& x : all)
    width = std::max(width, x.size() + 2);
  auto per_line = std::max<std::size_t>(1, 80 / width);
  std::fputc('\n', stdout);
  for (std::size_t i = 0; i < all.size(); ++i) {
    auto last = (i + 1) % per_line == 0 || i + 1 == all.size();
    std::printf("%-*s%s", last ? 0 : static_cast<int>(width), all[i].c_str(),
                last ? "\n" : "");
  }
  std::fflush(stdout);
}

/// Handles the Tab key. It completes the last word, or lists the choices if
/// there are several.
template <class Inner>
unsigned char on_tab(EditLine* edit, int) {
  auto line = line_to_cursor(edit);
  auto all = inner_of<Inner>(edit).f.complete(line);
  if (all.empty())
    return CC_ERROR;
  auto begin = line.find_last_of(" \t");
  auto typed = line.size() - (begin == line.npos ? 0 : begin + 1);
  auto word = shared_begin(all);
  auto more = word.size() > typed ? word.substr(typed) : std::string{};
  if (all.size() == 1 && !word.ends_with(':') && !word.ends_with('='))
    more += ' ';
  if (!more.empty()) {
    el_insertstr(edit, more.c_str());
    return CC_REFRESH;
  }
  show_choices(all);
  return CC_REDISPLAY;
}

/// Handles the space key. It inserts the space and redraws the line, so that
/// the usage hint is updated.
unsigned char on_blank(EditLine* edit, int) {
  el_insertstr(edit, " ");
  return CC_REFRESH;
}

} // namespace

line_editor::line_editor(std::string prompt, std::string history, functions f)
    : inner_(std::make_unique<inner>()) {
  auto& my = *inner_;
  my.prompt = std::move(prompt);
  my.file = std::move(history);
  my.f = std::move(f);
  my.edit = el_init("jindou-shell", stdin, stdout, stderr);
  my.past = history_init();
  el_set(my.edit, EL_CLIENTDATA, &my);
  el_set(
    my.edit, EL_PROMPT,
    +[](EditLine* x) { return inner_of<inner>(x).prompt.data(); });
  el_set(
    my.edit, EL_RPROMPT, +[](EditLine* x) {
      auto& all = inner_of<inner>(x);
      all.hint = all.f.hint(line_to_cursor(x));
      return all.hint.data();
    });
  el_set(my.edit, EL_EDITOR, "emacs");
  el_set(my.edit, EL_HIST, ::history, my.past);
  el_set(my.edit, EL_ADDFN, "jindou-tab", "complete", on_tab<inner>);
  el_set(my.edit, EL_ADDFN, "jindou-blank", "blank with a hint", on_blank);
  el_set(my.edit, EL_BIND, "\t", "jindou-tab", nullptr);
  el_set(my.edit, EL_BIND, " ", "jindou-blank", nullptr);
  el_set(my.edit, EL_BIND, "^R", "em-inc-search-prev", nullptr);
  el_source(my.edit, nullptr); // Loads the user's settings from ~/.editrc.
  ::history(my.past, &my.event, H_SETSIZE, 1'000);
  ::history(my.past, &my.event, H_SETUNIQUE, 1);
  if (!my.file.empty())
    ::history(my.past, &my.event, H_LOAD, my.file.c_str());
}

line_editor::~line_editor() {
  auto& my = *inner_;
  if (!my.file.empty())
    ::history(my.past, &my.event, H_SAVE, my.file.c_str());
  history_end(my.past);
  el_end(my.edit);
}

std::optional<std::string> line_editor::read() {
  auto& my = *inner_;
  forget_interrupt();
  int size = 0;
  auto* text = el_gets(my.edit, &size);
  if (interrupted()) {
    el_reset(my.edit);
    std::fputs("\n", stdout);
    return std::string{};
  }
  if (text == nullptr || size <= 0)
    return std::nullopt;
  std::string line{text, static_cast<std::size_t>(size)};
  while (!line.empty() && (line.back() == '\n' || line.back() == '\r'))
    line.pop_back();
  if (line.find_first_not_of(' ') != line.npos)
    ::history(my.past, &my.event, H_ENTER, line.c_str());
  return line;
}

std::string shared_begin(const std::vector<std::string>& all) {
  auto res = all.empty() ? std::string{} : all.front();
  for (auto& x : all) {
    auto end = std::mismatch(res.begin(), res.end(), x.begin(), x.end()).first;
    res.erase(end, res.end());
  }
  return res;
}

} // namespace jindou::shell
