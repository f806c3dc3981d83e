#include "apps/node/commands/check_and_export.hpp"

#include "apps/node/start/store_fault.hpp"
#include "configs/src/command_line.hpp"
#include "configs/src/resources.hpp"
#include "messages/scheduling/thread_names.hpp"
#include "messages/text/visible_text.hpp"
#include "storage/backup/base/copy_manifest.hpp"
#include "storage/backup/base/folders/file_check.hpp"
#include "storage/offline/export_printer.hpp"
#include "storage/offline/page_check.hpp"
#include "storage/offline/store_check.hpp"
#include "storage/offline/store_export.hpp"
#include "storage/plain_file.hpp"

#include <spdlog/fmt/fmt.h>

#include <cstdio>
#include <filesystem>
#include <future>
#include <optional>
#include <string>

namespace jindou::app {

namespace {

/// A callback that prints a `damaged:` line for each corruption that is found,
/// and counts these lines.
struct damage_lines {
  void operator()(const std::string& what) {
    ++count;
    std::fprintf(to, "damaged: %s\n", visible(what).c_str());
  }

  int exit_code() const {
    return count == 0 ? configs::exit_ok : configs::exit_damaged;
  }

  std::FILE* to = nullptr;
  std::uint64_t count = 0;
};

int give_up(const std::string& dir, const storage::error& why) {
  std::fprintf(stderr, "jindou-node: %s\n",
               visible(dir + ": " + words_of(why)).c_str());
  return store_fault(dir, why).code;
}

/// True if `dir` is a backup. A directory that has a store in which no node has
/// ever run also counts as a backup.
bool is_backup(const std::string& dir) {
  std::error_code code;
  auto has
    = [&](const char* x) { return std::filesystem::exists(dir + x, code); };
  return has("/backup.txt")
         || (has("/store.db") && !has("/LOCK") && !has("/store.db-wal")
             && !has("/store.made"));
}

void print_checksum(const storage::result<storage::copy_manifest>& x,
                    damage_lines& damage) {
  if (!x)
    return damage(x.error().context);
  std::printf("backup of %s: the checksum is right\n",
              storage::date_of(*x).c_str());
}

void check_saved_files(const std::string& dir, const storage::listed_files& all,
                       damage_lines& damage) {
  if (all.is_partial)
    damage("the backup lacks files that files.dir had");
  const auto before = damage.count;
  const auto done = storage::verify_files(
    dir, all, {},
    [&](const storage::listed_file&, const std::string& what) { damage(what); },
    [] { return true; });
  if (!done)
    damage(words_of(done.error()));
  if (all.count != 0 && damage.count == before)
    std::puts(fmt::format("{} files of {} bytes: the checksums are right",
                          all.count, all.bytes)
                .c_str());
}

/// Speeds up the store check by loading a file into the kernel's page cache, up
/// to half of the memory that it may use. SQLite checks single pages from the
/// end of the file backwards, which is much slower than sequential reads. Read
/// errors are ignored here, because SQLite reports them.
void read_ahead(storage::plain_file& file) {
  auto left
    = static_cast<std::int64_t>(configs::own_resources().memory_bytes / 2);
  for (byte_vector chunk(256 << 10); left > 0; left -= std::ssize(chunk))
    if (auto n = file.read(chunk); !n || *n == 0)
      return;
}

void print_census(const storage::start_report& found,
                  const storage::store_census& census,
                  const storage::page_census& pages,
                  const damage_lines& damage) {
  auto text
    = fmt::format("node {} of cluster {}, store format {}\n", found.node_id,
                  visible(found.cluster_id), census.format);
  for (const auto& [name, bytes] : pages.tables)
    text += fmt::format("{:>12} KiB {}\n", bytes >> 10, visible(name));
  text += fmt::format("{} messages in {} channels, damaged: {}\n",
                      census.messages, census.channels,
                      damage.count == 0 ? "nothing"
                                        : std::to_string(damage.count));
  std::fputs(text.c_str(), stdout);
}

} // namespace

int check_store(const configs::options& chosen) {
  const auto& dir = chosen.maintenance.check_store;
  damage_lines damage{stdout};
  // This file must outlive the SQLite connections, because closing it would
  // release their file locks.
  auto file = storage::plain_file::open(storage::copy_store_path(dir),
                                        storage::plain_file::mode::read);
  auto store
    = storage::offline_store::open(dir, window_of(chosen), std::ref(damage));
  // Start the sequential reads of the file only after the store is open.
  // Opening the store reads single pages, and these reads would otherwise have
  // to wait.
  std::optional<storage::result<storage::copy_manifest>> sum;
  auto checking = std::async(std::launch::async, [&] {
    scheduling::name_this_thread("check-pages");
    if (is_backup(dir))
      // Verifying the checksum also loads the file into the page cache.
      sum = storage::verify_copy(dir);
    else if (file && store)
      read_ahead(*file);
    return storage::check_pages(dir);
  });
  auto census = store ? storage::check_store(**store) : store.error();
  auto pages = checking.get();
  if (sum)
    print_checksum(*sum, damage);
  if (const auto manifest = storage::read_manifest(dir))
    check_saved_files(dir, manifest->files, damage);
  if (!census || !pages)
    return give_up(dir, census ? pages.error() : census.error());
  for (const auto& what : pages->damage)
    damage("pages: " + what);
  print_census((*store)->report(), *census, *pages, damage);
  return damage.exit_code();
}

int export_store(const configs::options& chosen) {
  const auto& dir = chosen.maintenance.export_from;
  const auto& only = chosen.maintenance.channel;
  damage_lines damage{stderr};
  auto store
    = storage::offline_store::open(dir, window_of(chosen), std::ref(damage));
  if (!store)
    return give_up(dir, store.error());
  storage::export_printer out;
  auto print = [&out](const auto& x) { return out.print(x); };
  auto done = only.id.empty() ? export_all(**store, print)
                              : export_channel(**store, only, print);
  if (done)
    done = out.finish();
  return done ? damage.exit_code() : give_up(dir, done.error());
}

} // namespace jindou::app
