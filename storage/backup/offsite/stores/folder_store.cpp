// The object store in a folder, with one file for each object.

#include "messages/basics/try.hpp"
#include "storage/backup/base/folders/file_folder.hpp"
#include "storage/backup/offsite/stores/folder_mount.hpp"
#include "storage/backup/offsite/stores/local_files.hpp"
#include "storage/backup/offsite/stores/offsite_access.hpp"

#include <cerrno>
#include <filesystem>
#include <tuple>
#include <unistd.h>

namespace jindou::storage::offsite {

namespace {

class folder_objects final : public object_store {
public:
  explicit folder_objects(const offsite_access& access)
      : root_(access.folder),
        data_dir_(access.data_dir),
        free_bytes_min_(access.free_bytes_min),
        watch_(access.watch) {
    if (!root_.ends_with('/'))
      root_ += '/';
  }

  result<void> put(const std::string& name, std::string body) override {
    const store_watch::operation running{*watch_};
    const auto path = root_ + name;
    auto done = check_root();
    if (done)
      done = check_space(body.size());
    if (done)
      done = make_folder(path.substr(0, path.rfind('/')));
    if (done)
      done = replace_file(path, body);
    return done ? done : failure(fault::io, text_of(done.error()));
  }

  result<std::string> get(const std::string& name) override {
    const store_watch::operation running{*watch_};
    TRY(check_root());
    return read_whole_file(root_ + name, object_bytes_max);
  }

  /// It also lists the drafts that a kill has left, so that they get removed.
  result<void> list(const std::string& folder, const visitor& each) override {
    const store_watch::operation running{*watch_};
    TRY(check_root());
    std::error_code code;
    std::filesystem::recursive_directory_iterator i{root_ + folder, code};
    if (code == std::errc::no_such_file_or_directory)
      return {};
    for (; !code && i != end(i); i.increment(code)) {
      running.note_step();
      const auto bytes = size_of_file(i->path());
      if (bytes)
        each(i->path().native().substr(root_.size()), *bytes);
      else if (bytes.error().what != fault::not_found)
        return failure(fault::io, text_of(bytes.error()));
    }
    if (code)
      return failure(fault::io,
                     "cannot read " + root_ + folder + ": " + code.message());
    return {};
  }

  result<void> maintain(const std::vector<std::string>&) override {
    const store_watch::operation running{*watch_};
    // Unlike the attributes of a folder, its free space comes from no cache.
    std::error_code ignored;
    std::ignore = std::filesystem::space(root_, ignored);
    return check_root();
  }

  result<void> remove(const std::string& name) override {
    const store_watch::operation running{*watch_};
    TRY(check_root());
    const auto path = root_ + name;
    if (::unlink(path.c_str()) != 0 && errno != ENOENT)
      return storage::system_error(errno, "remove " + path);
    // These fail unless the folder is empty.
    for (auto x = std::filesystem::path{name}.parent_path();
         x.has_parent_path(); x = x.parent_path())
      ::rmdir((root_ + x.native()).c_str());
    return {};
  }

private:
  /// A disk that is not mounted must not look like an empty copy.
  result<void> check_root() const {
    if (std::error_code code; !std::filesystem::is_directory(root_, code))
      return failure(fault::io, "cannot find the folder " + root_
                                  + ". Create it, or mount its disk");
    if (data_dir_.empty())
      return {};
    const auto place = check_mount(root_, data_dir_);
    watch_->is_on_disk_of_store = place && place->is_on_disk_of_store;
    return place ? result<void>{} : failure(fault::io, text_of(place.error()));
  }

  result<void> check_space(std::uint64_t bytes) const {
    std::error_code unknown;
    const auto free = std::filesystem::space(root_, unknown).available;
    if (unknown || free >= free_bytes_min_ + bytes)
      return {};
    return failure(fault::full, "the disk of " + root_ + " has only "
                                  + std::to_string(free >> 20) + " MiB free");
  }

  /// It ends with a slash.
  std::string root_;
  std::string data_dir_;
  std::uint64_t free_bytes_min_;
  std::shared_ptr<store_watch> watch_;
};

} // namespace

std::unique_ptr<object_store> folder_store(const offsite_access& access) {
  return std::make_unique<folder_objects>(access);
}

} // namespace jindou::storage::offsite
