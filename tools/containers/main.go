// Command containers prints what Docker Compose or Kubernetes would start, as lines for a shell:
//
//	containers compose FILE    with the volumes as they are
//	containers pod NAME        from kubectl get statefulsets,configmaps,secrets -o json, on standard
//	                           input. Volumes are made in ./volumes
//
// Each line is "container KIND NAME UID:GID ENVIRONMENT MOUNTS COMMAND...", where KIND is init, main or
// ready (the probe, a command or a URL).
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"
	apps "k8s.io/api/apps/v1"
	core "k8s.io/api/core/v1"
)

const entrypoint = "/abad" // of the image

func main() {
	log.SetFlags(0)
	commands := map[string]func(string) error{"compose": compose, "pod": pod}
	if len(os.Args) != 3 || commands[os.Args[1]] == nil {
		log.Fatal("usage: containers compose FILE | pod NAME")
	}
	if err := commands[os.Args[1]](os.Args[2]); err != nil {
		log.Fatal(err)
	}
}

func line(kind, name, user string, env, mounts, command []string) {
	slices.Sort(env)
	words := []string{kind, name, user, strings.Join(env, " "), strings.Join(mounts, " ")}
	for i, w := range append(words, command...) {
		if i == 0 {
			fmt.Print("container")
		}
		fmt.Print(" '", strings.ReplaceAll(w, "'", `'\''`), "'")
	}
	fmt.Println()
}

func compose(file string) error {
	options, err := cli.NewProjectOptions([]string{file}, cli.WithOsEnv)
	if err != nil {
		return err
	}
	project, err := options.LoadProject(context.Background())
	if err != nil {
		return err
	}
	for _, name := range project.ServiceNames() {
		s := project.Services[name]
		var env, mounts []string
		for k, v := range s.Environment {
			if v != nil {
				env = append(env, k+"="+*v)
			}
		}
		for _, v := range s.Volumes {
			mounts = append(mounts, v.Source+":"+v.Target)
		}
		line("main", name, s.User, env, mounts, append([]string{entrypoint}, s.Command...))
		line("ready", name, s.User, env, mounts, s.HealthCheck.Test[1:]) // after CMD
	}
	return nil
}

// cluster is what a kubelet needs to know.
type cluster struct {
	sets  map[string]apps.StatefulSet
	files map[string]map[string][]byte // by "Secret/NAME" or "ConfigMap/NAME", and by key
}

func readCluster(in io.Reader) (c cluster, err error) {
	var list struct{ Items []json.RawMessage }
	if err := json.NewDecoder(in).Decode(&list); err != nil {
		return c, err
	}
	c = cluster{map[string]apps.StatefulSet{}, map[string]map[string][]byte{}}
	for _, item := range list.Items {
		var set apps.StatefulSet
		var secret core.Secret
		var settings core.ConfigMap
		switch err = json.Unmarshal(item, &set); set.Kind {
		case "StatefulSet":
			c.sets[set.Name+"-0"] = set
		case "Secret":
			err = json.Unmarshal(item, &secret)
			c.files["Secret/"+set.Name] = secret.Data
		case "ConfigMap":
			err = json.Unmarshal(item, &settings)
			c.files["ConfigMap/"+set.Name] = map[string][]byte{}
			for key, text := range settings.Data {
				c.files["ConfigMap/"+set.Name][key] = []byte(text)
			}
		}
		if err != nil {
			return c, err
		}
	}
	return c, nil
}

// project writes the files of a Secret or a ConfigMap into a volume. Without items, it takes all.
func (c cluster) project(dir, source string, items []core.KeyToPath, optional *bool, mode int32, group int) error {
	files, exists := c.files[source]
	needed := optional == nil || !*optional
	if !exists && needed {
		return fmt.Errorf("there is no %s", source)
	}
	if len(items) == 0 {
		for key := range files {
			items = append(items, core.KeyToPath{Key: key, Path: key})
		}
	}
	for _, item := range items {
		data, exists := files[item.Key]
		if !exists && needed {
			return fmt.Errorf("%s has no %s", source, item.Key)
		}
		path := filepath.Join(dir, item.Path)
		if exists {
			if err := errors.Join(os.WriteFile(path, data, os.FileMode(mode)), os.Chown(path, 0, group)); err != nil {
				return err
			}
		}
	}
	return nil
}

// fill makes a volume that has Secrets and ConfigMaps anew.
func (c cluster) fill(dir string, v core.Volume, group int) error {
	errs := []error{directory(dir, group, 0o750)}
	old, _ := filepath.Glob(dir + "/*")
	for _, path := range old {
		errs = append(errs, os.Remove(path))
	}
	if s := v.Secret; s != nil {
		return errors.Join(append(errs, c.project(dir, "Secret/"+s.SecretName, s.Items, s.Optional, *s.DefaultMode, group))...)
	}
	for _, source := range v.Projected.Sources {
		if s := source.Secret; s != nil {
			errs = append(errs, c.project(dir, "Secret/"+s.Name, s.Items, s.Optional, *v.Projected.DefaultMode, group))
		}
		if m := source.ConfigMap; m != nil {
			errs = append(errs, c.project(dir, "ConfigMap/"+m.Name, m.Items, m.Optional, *v.Projected.DefaultMode, group))
		}
	}
	return errors.Join(errs...)
}

func pod(name string) error {
	all, err := readCluster(os.Stdin)
	if err != nil {
		return err
	}
	set, exists := all.sets[name]
	if !exists {
		return fmt.Errorf("there is no pod %s", name)
	}
	spec, host := set.Spec.Template.Spec, name+"."+set.Spec.ServiceName
	user := fmt.Sprintf("%d:%d", *spec.SecurityContext.RunAsUser, *spec.SecurityContext.RunAsGroup)
	group := int(*spec.SecurityContext.FSGroup)
	volume := func(v string) string { return filepath.Join("volumes", name, v) }
	for _, v := range set.Spec.VolumeClaimTemplates {
		if err := directory(volume(v.Name), group, 0o775|os.ModeSetgid); err != nil {
			return err
		}
	}
	for _, v := range spec.Volumes {
		if err := all.fill(volume(v.Name), v, group); err != nil {
			return err
		}
	}
	print := func(kind string, c core.Container, command ...string) {
		var env, mounts []string
		for _, e := range c.Env {
			if e.ValueFrom != nil {
				from := e.ValueFrom.SecretKeyRef
				e.Value = string(all.files["Secret/"+from.Name][from.Key])
			}
			env = append(env, e.Name+"="+e.Value)
		}
		for _, m := range c.VolumeMounts {
			mounts = append(mounts, volume(m.Name)+":"+m.MountPath)
		}
		line(kind, host, user, env, mounts, command)
	}
	for _, c := range spec.InitContainers {
		print("init", c, append([]string{entrypoint}, c.Args...)...)
	}
	for _, c := range spec.Containers {
		print("main", c, append([]string{entrypoint}, c.Args...)...)
		get := c.ReadinessProbe.HTTPGet
		if get == nil {
			print("ready", c, c.ReadinessProbe.Exec.Command...)
			continue
		}
		port := c.Ports[slices.IndexFunc(c.Ports, func(p core.ContainerPort) bool { return p.Name == get.Port.StrVal })]
		print("ready", c, fmt.Sprintf("%s://%s:%d%s", strings.ToLower(string(get.Scheme)), host, port.ContainerPort, get.Path))
	}
	return nil
}

// directory makes a volume as Kubernetes does for a pod with an fsGroup.
func directory(path string, group int, mode os.FileMode) error {
	if err := os.MkdirAll(path, 0o700); err != nil {
		return err
	}
	if err := os.Chown(path, 0, group); err != nil {
		return err
	}
	return os.Chmod(path, mode)
}
