#include "configs/src/input/verbs.hpp"

#include <algorithm>

namespace jindou::configs {

namespace {

template <class T>
struct verb_row {
  std::string_view name;
  T maintenance_options::* place;
  /// False for a flag that only modifies a command.
  bool is_command = true;
};

constexpr verb_row<std::string> verbs_with_text[]{
  {"backup-to", &maintenance_options::backup_to},
  {"restore-from", &maintenance_options::restore_from},
  {"restore-files", &maintenance_options::restore_files},
  {"make-backup-key", &maintenance_options::make_backup_key},
  {"remove-history", &maintenance_options::remove_history},
  {"check-store", &maintenance_options::check_store},
  {"export", &maintenance_options::export_from},
  {"history", &maintenance_options::history, false}};

constexpr verb_row<std::optional<std::string>> verbs_with_source[]{
  {"list-backups", &maintenance_options::list_backups},
  {"check-backup", &maintenance_options::check_backup}};

constexpr verb_row<bool> verbs_without_value[]{
  {"shrink", &maintenance_options::shrink},
  {"check-bucket", &maintenance_options::check_bucket},
  {"check-files", &maintenance_options::check_files},
  {"keep-store", &maintenance_options::keep_store},
  {"without-files", &maintenance_options::without_files, false},
  {"alone", &maintenance_options::alone, false},
  {"accept-incomplete", &maintenance_options::accept_incomplete, false}};

auto* place_of_verb(const auto& rows, maintenance_options& x,
                    std::string_view name) {
  const auto found = std::ranges::find_if(
    rows, [name](const auto& row) { return row.name == name; });
  return found == std::end(rows) ? nullptr : &(x.*found->place);
}

void add_given_verbs(const auto& rows, const maintenance_options& x,
                     std::vector<std::string>& out) {
  const maintenance_options none;
  for (const auto& row : rows)
    if (row.is_command && x.*row.place != none.*row.place)
      out.push_back("--" + std::string{row.name});
}

/// Returns a given flag that needs a restore or a check of a backup, or "".
std::string flag_of_restore(const maintenance_options& x) {
  if (x.without_files)
    return "--without-files";
  if (x.restore_until_ms)
    return "--restore-until";
  return x.history.empty() ? "" : "--history";
}

} // namespace

std::string* text_of_verb(maintenance_options& x, std::string_view name) {
  return place_of_verb(verbs_with_text, x, name);
}

std::optional<std::string>* source_of_verb(maintenance_options& x,
                                           std::string_view name) {
  return place_of_verb(verbs_with_source, x, name);
}

bool* switch_of_verb(maintenance_options& x, std::string_view name) {
  return place_of_verb(verbs_without_value, x, name);
}

std::vector<std::string> verbs_of(const maintenance_options& x) {
  std::vector<std::string> res;
  add_given_verbs(verbs_with_text, x, res);
  add_given_verbs(verbs_with_source, x, res);
  if (!x.compare_stores.empty())
    res.emplace_back("--compare-stores");
  add_given_verbs(verbs_without_value, x, res);
  return res;
}

std::string misfit_of_verbs(const maintenance_options& x) {
  if (x.alone && x.restore_from.empty() && !x.keep_store)
    return "--alone requires --restore-from or --keep-store";
  if (x.accept_incomplete && !x.alone)
    return "--accept-incomplete requires --alone";
  if (const auto flag = flag_of_restore(x);
      !flag.empty() && x.restore_from.empty() && !x.check_backup)
    return flag + " requires --restore-from or --check-backup";
  if (!x.channel.id.empty() && x.export_from.empty())
    return "--channel requires --export";
  if (const auto all = verbs_of(x); all.size() > 1)
    return all[0] + " and " + all[1] + " cannot be used together";
  return "";
}

} // namespace jindou::configs
