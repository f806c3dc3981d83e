#include "apps/move/work_folder.hpp"

#include "apps/move/v2/state_file.hpp"
#include "messages/system/files.hpp"

#include <nlohmann/json.hpp>

#include <fstream>
#include <sstream>
#include <sys/stat.h>

namespace jindou::moving {

namespace {

constexpr const char* state_name = "v2-state.jsonl";
constexpr const char* skipped_name = "skipped.jsonl";

/// If this fails, the next write in the folder fails.
void make_private_folders(const std::filesystem::path& path) {
  std::error_code ignored;
  const auto before = ::umask(S_IRWXG | S_IRWXO);
  std::filesystem::create_directories(path, ignored);
  ::umask(before);
}

std::ofstream open_private(const std::filesystem::path& file,
                           std::ios::openmode mode = std::ios::out) {
  make_private_folders(file.parent_path());
  const auto before = ::umask(S_IRWXG | S_IRWXO);
  std::ofstream res{file, mode};
  ::umask(before);
  return res;
}

} // namespace

work_folder::work_folder(std::filesystem::path path, bool may_skip, report& log)
    : path_(std::move(path)), may_skip_(may_skip), log_(log) {
  std::ifstream in{path_ / skipped_name};
  for (std::string line; std::getline(in, line);)
    if (const auto x = json::parse(line, nullptr, false); x.is_object())
      saved_[text_in(x, "name")] = {text_in(x, "reason"), false};
}

old_state work_folder::load_state() const {
  std::ifstream in{path_ / state_name};
  return read_state(in);
}

/// An interrupted write leaves the previous file, which is still valid.
void work_folder::save_state(const old_state& x) const {
  const auto file = path_ / state_name;
  std::ostringstream out;
  write_state(x, out);
  make_private_folders(path_);
  if (!replace_file(file, out.view()))
    log_.note("cannot write " + file.string()
              + ", so the next run is slower; see --work-dir");
}

void work_folder::remove_state() const {
  std::error_code ignored;
  const auto file = path_ / state_name;
  std::filesystem::remove(file, ignored);
  // A run that was killed in `save_state` has left the tokens there too.
  std::filesystem::remove(draft_of_file(file), ignored);
}

bool work_folder::save(const std::string& name, const std::string& why,
                       const json& item) {
  const std::lock_guard guard{mx_};
  if (!saved_.contains(name)) {
    auto out = open_private(path_ / skipped_name, std::ios::app);
    out << text_of({{"name", name}, {"reason", why}, {"data", item}}) << '\n';
    out.close();
    if (!out) {
      log_.fault("cannot store " + name + " (" + why + "), and "
                 + (path_ / skipped_name).string()
                 + " cannot be written; see --work-dir");
      return false;
    }
  }
  saved_[name] = {why, true};
  return true;
}

bool work_folder::skip(const std::string& name, const std::string& why,
                       const json& item) {
  if (!save(name, why, item))
    return false;
  if (may_skip_)
    log_.detail("skipped " + name + ": " + why + where_saved());
  else
    log_.fault("cannot store " + name + ": " + why + where_saved()
               + "; to continue without it, add --skip-unstorable");
  return may_skip_;
}

void work_folder::note_earlier_skips() const {
  for (const auto& [name, x] : saved_)
    if (!x.in_this_run
        && (name.starts_with("message ") || name.starts_with("streams ")))
      log_.detail("skipped " + name + ": " + x.why + where_saved());
}

void work_folder::save_long_report() const {
  if (!log_.is_long())
    return;
  const auto file = path_ / "report.txt";
  auto out = open_private(file);
  out << log_.text(report::whole);
  out.close();
  if (out)
    log_.note("(all lines of this report are in " + file.string() + ")");
}

std::string work_folder::where_saved() const {
  return "; saved in " + (path_ / skipped_name).string();
}

} // namespace jindou::moving
